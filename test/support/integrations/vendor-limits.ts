// What an integration sends, and whether that is within its vendor's limits. The sources of the limits are in the
// integrations.

import { bindIntegration } from '../../../src/integrations/integration.ts'
import { integrations } from '../../../src/integrations/registry.ts'
import type { Delivery } from '../../../src/model/notification.ts'
import type { HttpRequest, HttpResponse } from '../../../src/platform/network/network.ts'
import { ManualClock } from '../manual-clock.ts'
import { defaultRenderers } from './default-renderers.ts'
import { decodeExample, exampleEntry, exampleText } from './integration-example.ts'

const bytes = (text: string | undefined) => Buffer.byteLength(present(text))
const points = (text: string | undefined) => [...present(text)].length

/** A mistyped field must not pass as a short text. */
function present(text: string | undefined): string {
  if (text === undefined) throw new Error('the request has no such field')
  return text
}

interface Sent {
  readonly body: string
  /** The parsed body. */
  // biome-ignore lint/suspicious/noExplicitAny: each vendor has its own format
  readonly json: any
  /** The form or the query. */
  readonly form: Record<string, string>
}

/** For each integration, pairs of a size and its limit. */
const sizes: Readonly<Record<string, (sent: Sent) => number[][]>> = {
  discord: ({ json }) => [
    [points(json.embeds[0].description), 4096],
    [points(json.embeds[0].title), 256],
    [points(json.content), 2000],
  ],
  email: () => [],
  incidentio: ({ body }) => [[bytes(body), 512 * 1024]],
  jira: ({ json }) => [
    [points(json.fields.summary), 255],
    [points(json.fields.description.type ? JSON.stringify(json.fields.description) : json.fields.description), 32_767],
  ],
  mattermost: ({ body }) => [[bytes(body), 300_000]],
  msteams: ({ body }) => [[bytes(body), 28_000]],
  msteamsv2: ({ body }) => [[bytes(body), 28 * 1024]],
  opsgenie: ({ json }) => [
    [points(json.message), 130],
    [json.description.length, 15_000],
  ],
  pagerduty: ({ body, json }) => [
    [bytes(body), 512_000],
    [points(json.payload.summary), 1024],
  ],
  pushover: ({ form }) => [
    [points(form.message), 1024],
    [points(form.title), 250],
  ],
  rocketchat: ({ json }) => [
    [json.text?.length, 5000],
    [json.attachments[0].text.length, 5000],
  ],
  slack: ({ json }) => [
    [bytes((json.text ?? '').replaceAll('&', '&amp;').replaceAll(/[<>]/g, '&lt;')), 4000],
    [points(json.attachments[0].text), 40_000],
  ],
  sns: ({ form }) => [
    [
      bytes(
        Object.entries(form)
          .map(([name, value]) => (/^Message($|Attr)/.test(name) ? value : ''))
          .join(''),
      ),
      262_144,
    ],
    [String(form.Subject).length, 99],
  ],
  telegram: ({ json }) => [
    [points(json.text.replaceAll(/<.*?>/g, '').replaceAll(/&#?\w+;/g, '.')), 4096],
    [bytes(json.text), 32_768],
  ],
  victorops: ({ json }) => [[points(json.state_message), 20_480]],
  webex: ({ json }) => [[bytes(json.markdown), 7439]],
  webhook: () => [],
  wechat: ({ json }) => [[bytes(json.text.content + json.markdown.content), 2048]],
}

/**
 * Sends with the example's entry and further options. Returns the last request, and the pairs of a size and a limit
 * that it exceeds. Throws the integration's error if it has made no request.
 * @param refusals the responses to the first requests
 */
export async function sendWithExample(
  name: string,
  delivery: Delivery,
  options: object = {},
  refusals: readonly HttpResponse[] = [],
) {
  const definition = integrations.find((each) => each.name === name)
  if (definition === undefined) throw new Error(`add ${name} to src/integrations/registry.ts`)
  const example = exampleEntry(definition, exampleText(name))
  const credentials = name === 'sns' ? { sigv4: { region: 'r', access_key: 'k', secret_key: 's' } } : {}
  const { entry, problems } = decodeExample(definition, {
    ...example,
    ...(name === 'email' && { smarthost: 'mail.example.org:25', from: 'a@example.org' }),
    ...options,
    ...credentials,
  })
  if (problems.length > 0)
    throw new Error(`the entry for ${name} is invalid: ${problems.map(({ message }) => message).join('; ')}`)
  let last: Pick<HttpRequest, 'url' | 'body'> | undefined
  let requests = 0
  const acceptance = '{"ok":true,"success":true,"errcode":0,"access_token":"t","issues":[]}'
  const integration = bindIntegration(definition, entry, {
    externalURL: 'http://am.example',
    clock: new ManualClock(),
    ...defaultRenderers(),
    network: {
      async request(request) {
        last = request
        return (
          refusals[requests++] ?? { status: 200, headers: { 'content-type': 'application/json' }, body: acceptance }
        )
      },
    },
    mail: {
      async send({ data }) {
        last = { url: '', body: Buffer.concat(data) }
        return { sent: true }
      },
    },
  })
  const result = await integration.send(delivery, new AbortController().signal)
  if (last === undefined) throw new Error(`${name} has made no request${result.sent ? '' : `: ${result.error}`}`)
  const body = Buffer.from(last.body ?? last.url.replace(/.*?\?/, '')).toString()
  const json = body.startsWith('{') && JSON.parse(body)
  const form = json ? {} : Object.fromEntries(new URLSearchParams(body))
  return { result, body, json, form, exceeded: exceededLimits(name, { body, json, form }), requests }
}

function exceededLimits(name: string, sent: Sent): number[][] {
  const table = '`sizes` in test/support/integrations/vendor-limits.ts'
  const sizesOf = sizes[name]
  if (sizesOf === undefined) throw new Error(`add a row for ${name} to ${table}`)
  try {
    return sizesOf(sent).filter(([size = 0, limit = 0]) => size > limit)
  } catch (cause) {
    throw new Error(`the row for ${name} in ${table} does not fit the request ${sent.body.slice(0, 300)}`, { cause })
  }
}
