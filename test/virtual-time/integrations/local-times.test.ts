// The expected texts have the forms that Alertmanager 0.33 prints with the same TZ.

import { expect, onTestFinished, test, vi } from 'vitest'
import { openVirtualTestbed } from '../../support/timeline/timeline-virtual.ts'
import { config, webhook } from '../../support/timeline/timeline-words.ts'

test.each([
  ['Europe/Berlin', undefined, '13:00 CET "2026-01-05T13:00:00+01:00" 13:05'],
  ['America/St_Johns', undefined, '08:30 NST "2026-01-05T08:30:00-03:30" 08:35'],
  ['Europe/Berlin', '2026-01-05T11:00:00Z', '11:00 UTC "2026-01-05T11:00:00Z" 13:05'],
  ['Europe/Berlin', '2026-01-05T11:00:00+01:00', '11:00 +0100 "2026-01-05T11:00:00+01:00" 13:05'],
])('with TZ=%s, an alert with the start %s and no end prints %s', async (zone, startsAt, expected) => {
  vi.stubEnv('TZ', zone)
  onTestFinished(() => void vi.unstubAllEnvs())
  const body =
    '{{ range .Alerts }}{{ date "15:04 MST" .StartsAt }} {{ toJson .StartsAt }} {{ date "15:04" .EndsAt }}{{ end }}'
  await using testbed = await openVirtualTestbed({ config: config({ receivers: [webhook('a', { body })] }) })
  await testbed.call({ method: 'POST', path: '/api/v2/alerts', body: [{ labels: { alertname: 'A' }, startsAt }] })
  await testbed.until(310)
  expect(testbed.received().at(-1)?.body).toBe(expected)
})
