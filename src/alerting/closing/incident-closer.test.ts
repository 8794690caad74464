// test/virtual-time/alerts/suppressed-resolutions.test.ts has the timelines with silences and inhibitions.

import { describe, expect, test } from 'vitest'
import { FlushBench } from '../../../test/support/flushes.ts'
import { type ConfigParts, webhook, type YamlObject } from '../../../test/support/timeline/timeline-words.ts'
import type { Delivery } from '../../model/notification.ts'
import { minute } from '../../model/time/instant.ts'

const url = 'http://service.test/'
const pagers = {
  pagerduty: { routing_key: 'key' },
  opsgenie: { api_key: 'key' },
  victorops: { api_key: 'key', routing_key: 'team' },
  incidentio: { url, alert_source_token: 'token' },
  jira: { api_url: url, project: 'P', issue_type: 'Bug' },
}
const others = {
  slack: { api_url: url },
  webhook: { url },
  email: { to: 'db@example.org', from: 'tocsin@example.org', smarthost: 'mail.test:25' },
}
const entries: Readonly<Record<string, YamlObject>> = { ...pagers, ...others }
const quiet = { mute_time_intervals: ['night'] }
const paged = '30s a first notification: A'

/** The route is muted from 12:02, which is two minutes into the test, to midnight. */
function nightly(kind: string, route: YamlObject = quiet): ConfigParts {
  return {
    route: { receiver: 'nobody', routes: [{ receiver: 'a', ...route }] },
    receivers: [{ name: 'nobody' }, { name: 'a', [`${kind}_configs`]: [{ ...entries[kind], send_resolved: true }] }],
    time_intervals: [
      { name: 'night', time_intervals: [{ times: [{ start_time: '12:02', end_time: '24:00' }] }] },
      { name: 'day', time_intervals: [{ times: [{ start_time: '00:00', end_time: '12:02' }] }] },
    ],
  }
}

async function sentIfResolvedAtNight(parts: ConfigParts): Promise<readonly string[]> {
  const bench = await FlushBench.start(parts)
  await bench.post('A')
  await bench.until('12m')
  await bench.post('-A')
  await bench.until('13h')
  return bench.sent
}

describe.each([
  ['in a mute time', quiet],
  ['outside the active times', { active_time_intervals: ['day'] }],
])('%s', (_, route) => {
  test.each(Object.keys(pagers))('%s gets the resolution at once', async (kind) => {
    expect(await sentIfResolvedAtNight(nightly(kind, route))).toEqual([paged, '15m30s a all alerts resolved: -A'])
  })

  test.each(Object.keys(others))('%s gets no resolution, not even afterwards', async (kind) => {
    expect(await sentIfResolvedAtNight(nightly(kind, route))).toEqual([paged])
  })
})

test.each([
  [false, 'pagerduty', [paged]],
  [true, 'slack', [paged, '15m30s a all alerts resolved: -A']],
])('notify_resolved_when_muted: %s applies to %s', async (option, kind, expected) => {
  expect(await sentIfResolvedAtNight(nightly(kind, { ...quiet, notify_resolved_when_muted: option }))).toEqual(expected)
})

describe('an entry of the notification log that expires in a mute time', () => {
  const maintain = async (bench: FlushBench): Promise<number> => {
    await bench.notificationLog.gc()
    return bench.notificationLog.size
  }

  test('leaves the log, and serves for the resolution', async () => {
    const bench = await FlushBench.start(nightly('pagerduty'))
    await bench.post('A')
    await bench.until('9h')
    expect(await maintain(bench)).toBe(0)
    await bench.post('-A')
    await bench.until('10h')
    expect(bench.sent).toEqual([paged, '9h30s a all alerts resolved: -A'])
  })

  test.each([
    ['a firing alert gets a new message', 'A', { reason: 'first notification' }],
    ['the resolution edits the old message', '-A', { reason: 'all alerts resolved', previous: { id: 'old' } }],
  ])('on the next morning, %s', async (_, posted, expected) => {
    const sent: Pick<Delivery, 'reason' | 'previous'>[] = []
    const send = async ({ reason, previous }: Delivery) => {
      sent.push({ reason, ...(previous && { previous }) })
      return { sent: true, data: { id: 'old' } } as const
    }
    const bench = await FlushBench.start(nightly('slack'), {
      buildIntegration: (entry) => ({ ...entry, send, close: async () => {} }),
    })
    await bench.post('A')
    await bench.until('11h59m')
    await maintain(bench)
    await bench.post(posted)
    await bench.until('13h')
    expect(sent.slice(1)).toEqual([expected])
  })

  test('is forgotten once its group has closed without a resolution', async () => {
    const bench = await FlushBench.start(nightly('slack'))
    await bench.post('A')
    await bench.until('9h')
    await maintain(bench)
    await bench.post('-A')
    await bench.until('12h')
    await maintain(bench)
    await bench.silence('A')
    await bench.post('A')
    await bench.until('12h10m')
    await bench.post('-A')
    await bench.until('13h')
    expect(bench.sent).toEqual([paged])
  })
})

test('a withheld resolution is noted again while a step is being sent its alert as firing', async () => {
  const escalate = [{ after: '1m', receiver: 'b' }]
  const bench = await FlushBench.start({ route: { escalate }, receivers: [webhook('b')] })
  await bench.post('A')
  await bench.until('1m')
  bench.responseTime = minute
  await bench.until('2m')
  await bench.post('-A')
  const isNoted = () => bench.context.closer.afterStages(bench.snapshot(), { ...bench.snapshot(), alerts: [] }, {})
  expect(isNoted()).toBe(false)
  await bench.until('3m')
  expect(isNoted()).toBe(true)
})
