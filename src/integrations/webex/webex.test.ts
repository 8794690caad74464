import { expect, test } from 'vitest'
import { configProblems, createFakeVendor } from '../../../test/support/integrations/vendor-fixture.ts'

// test/compatibility/integrations/webex.json has requests of Alertmanager, and the responses after which it retries.

const vendor = 'webex'
const http = 'http_config: {authorization: {credentials: tok}}'

test.each([
  ['m {{ .Status }}', 'm firing'],
  ['', ''],
  ['x'.repeat(7440), `${'x'.repeat(7436)}…`],
  // This text is within the limit in characters, but not in bytes. Alertmanager panics in this case.
  ['ä'.repeat(4000), `${'ä'.repeat(3718)}…`],
])('the message $0', async (message, markdown) => {
  const webex = createFakeVendor({ vendor, entry: `{room_id: r, message: ${JSON.stringify(message)}, ${http}}` })
  expect(await webex.send()).toEqual({ sent: true })
  expect(webex.requests).toMatchObject([{ url: 'https://webexapis.com/v1/messages' }])
  expect(JSON.parse(String(webex.requests[0]?.body))).toEqual({ markdown, roomId: 'r' })
})

test('a failing template of room_id: nothing is sent', async () => {
  const webex = createFakeVendor({ vendor, entry: `{room_id: "{{ .Nothing }}", ${http}}` })
  expect(await webex.send()).toMatchObject({
    sent: false,
    retry: false,
    error: expect.stringMatching(/^the template of room_id failed/),
  })
  expect(webex.requests).toEqual([])
})

test.each([
  [`{${http}}`, '{}', ['this webex integration has no room']],
  ['{room_id: r}', '{http_config: {authorization: {credentials: c}}}', ['this webex integration has no token']],
  [`{room_id: r, ${http}}`, '{webex_api_url: }', ['this webex integration has no URL']],
])('%s with %s is invalid', (entry, global, messages) => {
  expect(configProblems({ vendor, entry, global })).toEqual(messages)
})
