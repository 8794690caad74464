// Opsgenie creates an alert, but a request of `update_alerts` fails.

import { expect, test } from 'vitest'
import { withScriptedServices } from '../../support/scripted-services.ts'

const opsgenie_configs = [{ api_url: 'http://opsgenie/', api_key: 'key', update_alerts: true }]
const receivers = [
  { name: 'pager', opsgenie_configs, fallback: 'sms', fallback_after: '1m' },
  { name: 'sms', webhook_configs: [{ url: 'http://sms/fallback' }] },
]

test.each([
  ['is refused', 422, 99, 'alerts message close', true],
  ['fails once', 503, 1, 'alerts message message description close', false],
  ['keeps failing', 503, 99, 'alerts message message close', true],
  ['is told to wait', 429, 99, 'alerts message close', true],
  ['hangs', 'hang', 99, 'alerts message close', true],
] as const)('if the update %s, the alert is closed', async (_, status, times, expected, isReported) => {
  const requests: string[] = []
  const http = (url: string) => {
    requests.push(new URL(url).pathname.split('/').at(-1) ?? '')
    const fails = requests.at(-1) === 'message' && requests.filter((each) => each === 'message').length <= times
    return fails
      ? status === 'hang'
        ? status
        : { status, headers: { ...(status === 429 && { 'retry-after': '90' }) } }
      : undefined
  }
  await using server = await withScriptedServices({ route: { receiver: 'pager' }, receivers }, { http })
  await server.fire('AlertA')
  await server.until(22 * 60)
  await server.resolve('AlertA')
  await server.until(3600)
  expect(requests.join(' ')).toBe(expected)
  expect(server.log.some((line) => line.includes('update_alerts has failed'))).toBe(isReported)
})
