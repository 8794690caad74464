// The upkeep of silences: idle ones expire, receivers get reminders and notices of changes, and old ids lead on.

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
  return {
    routes: [latestSilenceRoute(needs, installed.of(historyFeature).reader)],
    metrics: [expired],
    counts: {
      'silence expired': ({ idleFor }) => {
        if (idleFor !== undefined) expired.add(1, 'idle')
      },
    },
    logLines: {
      'silence expired': ({ silence: { id }, idleFor }) => {
        if (idleFor !== undefined) logger.info('Idle silence expired', { id, idleFor: formatDuration(idleFor) })
      },
    },
    start() {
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
