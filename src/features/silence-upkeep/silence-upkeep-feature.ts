// The upkeep of silences: idle ones expire, receivers get reminders and notices of changes, and old ids lead on.

import { maxGroupDepth, nestsTooDeeply } from '../../model/matchers/regexp-depth.ts'
import type { Silence } from '../../model/silence.ts'
import { formatDuration } from '../../model/time/duration.ts'
import { Counter } from '../../platform/telemetry/instruments.ts'
import type { Contribution, Services } from '../feature.ts'
import { historyFeature } from '../history/history-feature.ts'
import { latestSilenceRoute } from './latest-silence-route.ts'
import { isOutdatedReminder } from './silence-notice.ts'
import { SilenceUpkeep } from './silence-upkeep.ts'

type Needs = Pick<
  Services,
  'clock' | 'bus' | 'logger' | 'scheduler' | 'alerts' | 'silences' | 'coordinator' | 'membership' | 'installed'
>

export function silenceUpkeepFeature({ logger, coordinator, membership, installed, ...needs }: Needs): Contribution {
  let upkeep: SilenceUpkeep | undefined
  const expired = new Counter({
    name: 'tocsin_silences_auto_expired_total',
    help: 'The total number of silences that this replica has expired before their end.',
    labels: ['reason'],
  })
  const reportTooDeep = ({ id, matchers, endsAt }: Silence): void => {
    if (
      endsAt.at <= needs.clock.now() ||
      !matchers.some(({ type, value }) => type.endsWith('~') && nestsTooDeeply(value))
    )
      return
    const err = `its regular expression has more than ${maxGroupDepth} nested groups: simplify it`
    logger.warn('A silence matches no alert', { id, err })
  }
  return {
    routes: [latestSilenceRoute(needs, installed.of(historyFeature).reader)],
    metrics: [expired],
    counts: {
      'silence expired': ({ idleFor }) => {
        if (idleFor !== undefined) expired.add(1, 'idle')
      },
    },
    logLines: {
      'silence set': ({ silence }) => reportTooDeep(silence),
      'silence expired': ({ silence: { id }, idleFor }) => {
        if (idleFor !== undefined) logger.info('Idle silence expired', { id, idleFor: formatDuration(idleFor) })
      },
    },
    start() {
      for (const { silence } of needs.silences.rows.values()) reportTooDeep(silence)
      upkeep = new SilenceUpkeep({
        ...needs,
        config: () => coordinator.config,
        sendNotice: (notice) => coordinator.deliveries.sendNotice(notice),
        settling: membership.turns.settling,
      })
    },
    isNoticeOutdated: (alert) =>
      isOutdatedReminder(alert, (id) => needs.silences.rows.get(id)?.silence, needs.clock.now()),
    silenceChangeWritten: () => upkeep?.lastWrite,
    dispose: () => upkeep?.[Symbol.dispose](),
  }
}
