// The schema of receivers. A receiver has a name, labels, and a list for each kind of integration. Follows Receiver in
// Alertmanager's config/config.go.

import type { IntegrationDefinition, ReportIssue } from '../../../integrations/contract.ts'
import type { EntryConfig } from '../../../integrations/entry-members.ts'
import { withTrailingSlash } from '../../../integrations/http/request-url.ts'
import type { IntegrationConfig } from '../../../integrations/integration.ts'
import { integrations } from '../../../integrations/registry.ts'
import type { DeliveryPolicy } from '../../../model/delivery-policy.ts'
import { LabelSet } from '../../../model/labels/label-set.ts'
import type { MessageStyle } from '../../../model/message/message-style.ts'
import type { DecodeContext } from '../../../platform/schema/decode-context.ts'
import { type Field, type Member, member, optional } from '../../../platform/schema/field.ts'
import { listOrEmpty, mapOf } from '../../../platform/schema/fields/collection-fields.ts'
import { boolean } from '../../../platform/schema/fields/number-fields.ts'
import { camelCase, object } from '../../../platform/schema/fields/object.ts'
import { text } from '../../../platform/schema/fields/text-fields.ts'
import {
  checkFallbackAfter,
  type DecodedDeliveryPolicy,
  deliveryPolicyMembers,
  deliveryPolicyOf,
} from './delivery-policy-schema.ts'
import type { GlobalConfig } from './global-schema.ts'
import { type DecodedMessageStyle, messageStyleMembers, messageStyleOf } from './message-style-schema.ts'
import { type DecodedRota, rotaField, type ShiftSubscription } from './rota-schema.ts'

/** A receiver whose integrations are ready to be built. */
export interface ReceiverConfig extends DeliveryPolicy {
  /** Always includes the label `name`. */
  readonly labels: LabelSet
  readonly integrations: readonly IntegrationConfig[]
  /**
   * The receivers that may get its notifications instead: its fallback, the members of its rota, or the rota of its
   * `next_in`.
   */
  readonly passesTo: readonly string[]
  /** The `notices` of its rota. */
  readonly shiftNotices: readonly ShiftSubscription[]
  /** Whether the receiver gets a notice when its alerts are acknowledged. */
  readonly sendAcknowledged: boolean
  /** Whether its messages link to the page on which their alerts can be acknowledged. */
  readonly acknowledgeLinks: boolean
}

/** The integrations by their key, in the order in which Alertmanager prints them. */
const definitions: ReadonlyMap<string, IntegrationDefinition> = new Map(
  integrations.map((definition) => [definition.key, definition]),
)

/** The names of their lists in a decoded receiver. The checks of each part look at all receivers of the main file. */
const sectionNames: ReadonlyMap<string, string> = new Map(integrations.map(({ key }) => [key, camelCase(key)]))

/**
 * Returns the schemas of the lists of integrations: one list for each kind of integration. A null in a list is decoded
 * as undefined, and `finish` reports it.
 */
function sectionMembers(): Record<string, Member<readonly unknown[]>> {
  const members: Record<string, Member<readonly unknown[]>> = {}
  for (const [key, definition] of definitions) {
    const field = listOrEmpty(optional(definition.config))
    members[key] = member(field, `Sends notifications via ${definition.name}.`)
  }
  return members
}

/** The keys of a receiver, apart from its lists of integrations. */
export const receiverMembers = {
  name: member(text, 'The name that routes use. Required.', { always: true }),
  labels: member(mapOf(text), 'Labels that API clients can use to select receivers. `name` is always added.'),
  rota: member(
    optional(rotaField),
    "Sends this receiver's notifications to whichever member is on call. The receiver then has no integrations or options of its own.",
    { isExtension: true },
  ),
  ...deliveryPolicyMembers,
  send_acknowledged: member(boolean, "Whether to notify when someone acknowledges this receiver's alerts.", {
    isExtension: true,
  }),
  acknowledge_links: member(boolean, 'Whether messages include a link to a page for acknowledging their alerts.', {
    isExtension: true,
  }),
  ...messageStyleMembers,
}

/**
 * A decoded receiver: its name, its labels, and one list for each kind of integration. The lists have their keys in
 * camel case, such as `webhookConfigs`.
 */
export interface DecodedReceiver extends DecodedDeliveryPolicy, DecodedMessageStyle, Readonly<Record<string, unknown>> {
  readonly name: string
  readonly labels: ReadonlyMap<string, string>
  readonly rota: DecodedRota | undefined
  /** Set by `inheritGlobals`. */
  readonly style?: MessageStyle | undefined
}

export const receiverField: Field<DecodedReceiver> = object<typeof receiverMembers, DecodedReceiver>(
  'a receiver',
  { ...receiverMembers, ...sectionMembers() },
  {
    finish(value, report, context) {
      checkFallbackAfter(value, report)
      for (const key of value.rota === undefined ? [] : keysBesideRota(value as unknown as DecodedReceiver))
        context.reportAt(
          value,
          key,
          `a rota cannot have ${key}`,
          'Each member is notified using its own integrations and options, so move this key to the members.',
        )
      const given = value.labels.get('name')
      if (value.name === '') report('name', 'this receiver has no name', 'Add name.')
      else if (given !== undefined && given !== value.name) {
        report(
          'labels',
          `the label "name" of a receiver is always its name, "${value.name}"`,
          'Remove or rename the label.',
        )
      }
      for (const [key, definition] of definitions) {
        const entries = sectionOf(value as unknown as DecodedReceiver, key)
        if (!entries.includes(undefined)) continue
        context.reportAt(
          value,
          key,
          `${key} has an empty entry`,
          `Remove the entry, or fill in the ${definition.name} integration.`,
        )
      }
      // The cast is necessary because the type lacks the keys of the integrations, which come from the registry.
      return { ...value, labels: new Map([...value.labels, ['name', value.name]]) } as unknown as DecodedReceiver
    },
  },
)

/** Returns the keys with integrations or options that a receiver has set. */
function keysBesideRota(receiver: DecodedReceiver): readonly string[] {
  const { name: _name, labels: _labels, rota: _rota, ...options } = receiverMembers
  return [
    ...Object.keys(options).filter((key) => Boolean(receiver[camelCase(key)])),
    ...definitions.keys().filter((key) => sectionOf(receiver, key).length > 0),
  ]
}

/** Returns the entries of a receiver under a key such as `webhook_configs`. */
export function sectionOf(receiver: DecodedReceiver, key: string): readonly unknown[] {
  return (receiver[sectionNames.get(key) ?? ''] as readonly unknown[] | undefined) ?? []
}

/** See `ReceiverConfig.passesTo`. */
export function passesTo({ fallback, rota }: DecodedReceiver): readonly string[] {
  return [fallback, rota?.nextIn ?? '', ...rotaMembers({ rota })].filter((name) => name !== '')
}

/** Returns the names in all rotations of a receiver's rota. */
export function rotaMembers({ rota }: Pick<DecodedReceiver, 'rota'>): readonly string[] {
  return rota?.rotations.flatMap(({ receivers }) => receivers) ?? []
}

/** Whether a receiver can notify anyone. The members of a valid rota have integrations. */
export function canNotify(receiver: DecodedReceiver): boolean {
  return receiver.rota !== undefined || hasIntegrations(receiver)
}

export function hasIntegrations(receiver: DecodedReceiver): boolean {
  return definitions.keys().some((key) => sectionOf(receiver, key).length > 0)
}

interface InheritOptions {
  readonly context: DecodeContext
  readonly inUse: boolean
  /** For a bounded part: returns as much of `global` as an entry may inherit. */
  readonly restrict?: ((entry: EntryConfig) => GlobalConfig) | undefined
}

const withheldCredentials =
  'This entry inherits no credentials from global, because it specifies its own server or connection settings.'

/**
 * Returns the receiver with the missing keys of its integrations filled in from `global`. An integration without an
 * http_config inherits the whole `global.http_config`. The `inherit` function of the integration's definition fills in
 * the other keys, and reports required keys that are missing in both places.
 */
export function inheritGlobals(
  receiver: DecodedReceiver,
  allGlobals: GlobalConfig,
  { context, inUse, restrict }: InheritOptions,
): DecodedReceiver {
  const filled: Record<string, unknown> = {}
  for (const [key, definition] of definitions) {
    const entries = sectionOf(receiver, key) as readonly (EntryConfig | undefined)[]
    if (entries.length === 0) continue
    filled[camelCase(key)] = entries.map((entry) => {
      if (entry === undefined) return undefined
      const globals = restrict?.(entry) ?? allGlobals
      const note = globals === allGlobals ? '' : ` ${withheldCredentials}`
      const lacksHttp = 'httpConfig' in entry && entry.httpConfig === undefined
      const config = lacksHttp ? { ...entry, httpConfig: globals.httpConfig } : entry
      const report: ReportIssue = (at, message, hint = '') => {
        if (!mayFollowFromOther(entry, globals, definition, context)) context.reportAt(entry, at, message, hint + note)
      }
      return definition.inherit === undefined ? config : definition.inherit(config, globals, report, inUse)
    })
  }
  return { ...receiver, ...filled, style: messageStyleOf(receiver, allGlobals) }
}

/**
 * True if there is already an error in a key of the integration, or in a key of `global` that the integration can
 * inherit. In that case, a required key that seems to be missing may only be misspelled.
 */
function mayFollowFromOther(
  entry: EntryConfig,
  globals: GlobalConfig,
  { globals: inheritable }: IntegrationDefinition,
  context: DecodeContext,
): boolean {
  const prefixes = new Set(Object.keys(inheritable).map((key) => key.replace(/_.*/, '_')))
  const isInheritable = (key: string): boolean => [...prefixes].some((prefix) => key.startsWith(prefix))
  const faults = context.faultyKeysOf(entry).size + context.faultyKeysOf(entry.httpConfig ?? {}).size
  return faults > 0 || [...context.faultyKeysOf(globals)].some(isInheritable)
}

/**
 * Returns the `global` section as Alertmanager prints it. When a receiver inherits a base URL from this section,
 * Alertmanager adds a trailing slash to the URL in the section itself (UnmarshalYAML in config/config.go).
 */
export function normalizeGlobals(globals: GlobalConfig, receivers: readonly DecodedReceiver[]): GlobalConfig {
  const changed: Record<string, unknown> = {}
  for (const [section, { baseUrlKey }] of definitions) {
    const url = baseUrlKey && globals[camelCase(baseUrlKey)]
    if (baseUrlKey === undefined || typeof url !== 'string') continue
    const entries = receivers.flatMap((receiver) => sectionOf(receiver, section)) as { readonly apiUrl?: string }[]
    if (entries.some((entry) => entry?.apiUrl === undefined)) changed[camelCase(baseUrlKey)] = withTrailingSlash(url)
  }
  return { ...globals, ...changed }
}

/** Converts a decoded receiver to the configuration from which its integrations are built. */
export function receiverConfigOf(receiver: DecodedReceiver): ReceiverConfig {
  const found = integrations.flatMap((definition) =>
    (sectionOf(receiver, definition.key) as readonly EntryConfig[]).map((config, index) => ({
      name: definition.name,
      index,
      sendResolved: config.sendResolved,
      config,
      ...(receiver.style && { style: receiver.style }),
    })),
  )
  return {
    name: receiver.name,
    labels: LabelSet.fromEntries(receiver.labels),
    integrations: found,
    ...deliveryPolicyOf(receiver),
    passesTo: passesTo(receiver),
    shiftNotices: receiver.rota?.notices ?? [],
    sendAcknowledged: receiver.sendAcknowledged === true,
    acknowledgeLinks: receiver.acknowledgeLinks === true,
  }
}
