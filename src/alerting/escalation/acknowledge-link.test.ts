// The link in the default messages of each integration.

import { expect, test } from 'vitest'
import { deliveredAlert, deliveryOf } from '../../../test/support/delivery.ts'
import { createFakeVendor } from '../../../test/support/integrations/vendor-fixture.ts'
import { withMarks } from '../../model/marks.ts'
import { acknowledgePath } from './acknowledge-link.ts'

const escalation = { from: 'on-call', after: 900_000 }
const delivery = deliveryOf([withMarks(deliveredAlert({ alertname: 'Disk' }), { escalation })], {
  receiver: 'a (b) <c>',
})
const acknowledgeURL = `http://am${acknowledgePath(delivery.notification)}`

test('no character of a receiver ends the link in any markup', () => {
  expect(acknowledgeURL).toMatch(/^http:\/\/am\/#\/acknowledge\/[0-9a-f]{32}\?receiver=a%20%28b%29%20%3Cc%3E$/)
})

test('a very long receiver is left out', () => {
  expect(acknowledgePath({ ...delivery.notification, receiver: '值班'.repeat(60) })).toMatch(/[0-9a-f]{32}$/)
})

const chats = [
  ['slack', '{api_url: "http://h"}'],
  ['mattermost', '{webhook_url: "http://h"}'],
  ['rocketchat', '{token: t, token_id: i}'],
  ['discord', '{webhook_url: "http://h"}'],
  ['msteams', '{webhook_url: "http://h"}'],
  ['msteamsv2', '{webhook_url: "http://h"}'],
  ['telegram', '{bot_token: t, chat_id: 1}'],
  ['webex', '{room_id: r, http_config: {authorization: {credentials: c}}}'],
]

test.each(chats)(
  'the default message for %s has the link, and says that it is an escalation',
  async (vendor, entry) => {
    const service = createFakeVendor({ vendor, entry })
    await service.send({ ...delivery, acknowledgeURL })
    await service.send(delivery)
    const [linked, plain] = service.requests.map(({ body }) => String(body))
    expect(linked).toContain(acknowledgeURL)
    expect(linked).toContain('ESCALATED from on-call after 15m')
    expect(plain).not.toContain('cknowledge')
  },
)

test.each([
  ...chats,
  ['pagerduty', '{routing_key: k}'],
  ['pagerduty', '{service_key: k}'],
  ['opsgenie', '{api_key: k}'],
  ['victorops', '{api_key: k, routing_key: r}'],
  ['pushover', '{token: t, user_key: u}'],
  ['pushover', '{token: t, user_key: u, html: true}'],
  ['sns', '{phone_number: "+15005550009", sigv4: {region: eu-west-1, access_key: a, secret_key: s}}'],
  ['wechat', '{api_secret: s, corp_id: c}'],
  ['jira', '{api_url: "http://h/rest/api/2", project: P, issue_type: Bug}'],
])('no limit of %s %s cuts off the link, or who has acknowledged', async (vendor, entry) => {
  const long = 'x'.repeat(50_000)
  const acknowledgedUntil = Date.UTC(2030, 2, 1, 4, 22)
  const oversized = deliveryOf([deliveredAlert({ alertname: 'Disk', long }, { annotations: { long } })])
  const service = createFakeVendor({ vendor, entry }, [{ body: '{"access_token": "t", "issues": []}' }])
  await service.send({
    ...oversized,
    acknowledgeURL,
    acknowledgedBy: 'day-shift',
    acknowledgedNote: 'do not restart',
    acknowledgedUntil,
  })
  const { url = '', body = '' } = service.requests.at(-1) ?? {}
  const sent = String(body).startsWith('{') ? String(body) : [...new URLSearchParams(`${url}&${body}`).values()].join()
  expect(sent).toContain(acknowledgeURL)
  expect(sent).toContain(
    `Acknowledged by day-shift${vendor === 'pagerduty' ? ']' : ' until 1 Mar 2030 04:22 UTC: do not restart'}`,
  )
})
