// Finds values without templates that a service never accepts. Alertmanager loads them too, and then fails at each
// notification.

import { parseAddressList } from '../../../integrations/email/address.ts'
import { portNumber } from '../../../integrations/smtp/port-number.ts'
import { errorMessage } from '../../../model/error-message.ts'
import { encodeHeader } from '../../../platform/network/http-client/headers.ts'
import type { Finding } from '../../../platform/schema/diagnostics.ts'
import { camelCase } from '../../../platform/schema/fields/object.ts'
import { sectionOf } from '../schema/receiver-schema.ts'
import type { CheckedConfig } from './config-check.ts'

type Problem = Omit<Finding, 'range'>

interface ValueRule {
  readonly section: `${string}_configs`
  readonly key: string
  /** The key of `global` from which entries inherit the value. */
  readonly globalKey?: string
  /** @param text the value, or the port of an address. It is neither empty nor a template */
  readonly problemOf: (text: string, entry: object) => Problem | undefined
}

const rules: readonly ValueRule[] = [
  { section: 'email_configs', key: 'to', problemOf: recipientsProblem },
  { section: 'email_configs', key: 'from', globalKey: 'smtp_from', problemOf: senderProblem },
  { section: 'email_configs', key: 'smarthost', globalKey: 'smtp_smarthost', problemOf: portProblem },
  { section: 'pagerduty_configs', key: 'severity', problemOf: severityProblem },
]

export function* checkUnusableValues({ decoded, context }: CheckedConfig): Generator<Finding> {
  for (const { section, key, globalKey, problemOf } of rules) {
    const entries = decoded.receivers.flatMap((receiver) => sectionOf(receiver, section)) as readonly object[]
    const places = entries.map((entry): readonly [object, string] => [entry, key])
    // A global value does no harm while no entry inherits it.
    if (globalKey !== undefined && decoded.global && entries.some((entry) => !context.hasKey(entry, key)))
      places.push([decoded.global, globalKey])
    for (const [place, name] of places) {
      const value = Reflect.get(place, camelCase(name))
      const text: unknown = value?.port ?? value
      if (!context.hasKey(place, name) || typeof text !== 'string' || text === '' || text.includes('{{')) continue
      const problem = problemOf(text, place)
      if (problem !== undefined) yield { range: context.positionOf(place, name).range, ...problem }
    }
  }
}

/** Finds credentials and headers that HTTP cannot carry, such as a token with the line break of a block in YAML. */
export function* checkUnusableHeaders({ config, context }: CheckedConfig): Generator<Finding> {
  for (const {
    config: { httpConfig },
  } of config.receivers.flatMap(({ integrations }) => integrations)) {
    if (httpConfig === undefined) continue
    const { authorization, httpHeaders = [] } = httpConfig
    const credentials = authorization?.credentials?.reveal() ?? ''
    const headers = [
      ...['authorization', 'bearer_token'].map((key) => ({
        place: httpConfig,
        key,
        name: 'Authorization',
        values: [credentials],
      })),
      ...[...httpHeaders].flatMap(([name, place]) => [
        { place, key: 'values', name, values: place.values },
        { place, key: 'secrets', name, values: place.secrets.map((secret) => secret?.reveal() ?? '') },
      ]),
    ]
    // A part inherits headers that are written in another file.
    for (const { place, key, name, values } of headers.filter(({ place, key }) => context.hasKey(place, key))) {
      const [, cause, advice] =
        /^(.*): (.*)$/s.exec(failureOf(() => values.map((value) => encodeHeader(name, value))) ?? '') ?? []
      if (advice === undefined) continue
      yield {
        range: context.positionOfKey(place, key).range,
        message: `every request fails, because ${cause}`,
        hint: `To fix this, ${advice}.`,
      }
    }
  }
}

/** Returns the message of the Error that a function throws, if it does. */
function failureOf(attempt: () => unknown): string | undefined {
  try {
    attempt()
    return undefined
  } catch (error) {
    return errorMessage(error)
  }
}

/** Returns the number of addresses, or undefined if the text is not a list of addresses. */
function countAddresses(text: string): number | undefined {
  try {
    return parseAddressList(text).length
  } catch {
    return undefined
  }
}

function recipientsProblem(text: string): Problem | undefined {
  if (countAddresses(text)) return lineWithoutAddress(text)
  const withCommas = [/[\s,]*[;\n]\s*/, /[;\s]+/].map((separator) => text.split(separator).filter(Boolean).join(', '))
  const mended = withCommas.find(countAddresses)
  return {
    message: 'every email fails, because this is not a list of addresses',
    hint: mended
      ? `Separate the addresses with commas: ${mended}`
      : 'Use one or more email addresses, such as "a@example.org, Name <b@example.org>".',
  }
}

/** The lines `ops-team` and `Bo <bo@example.org>` are joined into one name, so only Bo gets the email. */
function lineWithoutAddress(text: string): Problem | undefined {
  const lines = text.split('\n').flatMap((line) => line.trim() || [])
  const line = lines.find((each, index) => !/[@:;,(]/.test(each) && /^[^<(].*</.test(lines[index + 1] ?? ''))
  if (line === undefined) return undefined
  return {
    message: `"${line}" gets no email, because it has no address, and is read as part of the next line's name`,
    hint: 'Add its address and a comma. If both lines are one name, write them on one line.',
  }
}

function senderProblem(text: string): Problem | undefined {
  const count = countAddresses(text)
  if (count === 1) return undefined
  const name = text.includes('@') ? 'Name' : text.trim().replace(/["\\]/g, '')
  return {
    message: `every email fails, because the sender is ${count ? 'more than one address' : 'not an address'}`,
    hint: `Write one address, such as '"${name}" <alerts@example.org>'.`,
  }
}

function portProblem(port: string): Problem | undefined {
  // What follows a colon may be a password, so the message does not quote it.
  if (failureOf(() => portNumber(port)) === undefined) return undefined
  return {
    message: 'every email fails, because this address does not end with a port',
    hint: 'Write host:port, such as mail.example.org:587.',
  }
}

/**
 * The values of https://developer.pagerduty.com/docs/send-alert-event. The older API, for `service_key`, has no
 * severity.
 */
function severityProblem(text: string, entry: object): Problem | undefined {
  const isOlderApi = ['serviceKey', 'serviceKeyFile'].some((key) => Reflect.get(entry, key))
  if (isOlderApi || /^(?:critical|error|warning|info)$/i.test(text)) return undefined
  return {
    message: 'PagerDuty does not recognize this severity, so Tocsin has to replace it in every event',
    hint: 'Write critical, error, warning or info.',
  }
}
