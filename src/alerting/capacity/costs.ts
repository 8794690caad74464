// Estimates how much memory alerts, groups, silences and stored rows take, in bytes. The numbers are the growth of the
// process at its peak, so they include garbage and messages under way. docs/architecture/capacity.md says how to
// measure them. The functions are pure.

import { goJsonString } from '../../formats/go/json.ts'
import type { IntegrationConfig } from '../../integrations/integration.ts'
import { hasStandardBody } from '../../integrations/webhook/request-body.ts'
import type { WebhookConfig } from '../../integrations/webhook/schema.ts'
import type { Alert } from '../../model/alert.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { maxCachedLabels } from '../../model/labels/label-set-parser.ts'
import type { Silence } from '../../model/silence.ts'
import type { RecordRow } from '../../platform/records/record-row.ts'
import type { Config } from '../config/config.ts'
import type { ReceiverConfig } from '../config/schema/receiver-schema.ts'
import type { NamedTimer } from '../dispatch/group-timers.ts'
import type { LogEntry } from '../notification-log/log-entry.ts'
import type { Route } from '../routing/route.ts'

/** The cost of an alert or a group: a fixed part, and a part for each byte of its text. */
export type Rate = readonly [fixed: number, perByte: number]

/** What one route adds to each of its alerts and groups. */
export interface RouteCosts {
  /** For the time of a flush: its snapshot, its attempts and its messages. */
  readonly alert: Rate
  readonly group: Rate
  /** For the timers, log entries and records that they will get. */
  readonly alertRows: Rate
  readonly groupRows: Rate
  /** Whether a thread may copy the alerts to compose a message. */
  readonly isSent: boolean
}

/** The size of an alert's labels, annotations and URL. */
export interface TextSize {
  /** In a message. */
  all: number
  /** In memory, where it shares equal values with other alerts. */
  own: number
}

export type CostConfig = Pick<Config, 'route' | 'receivers' | 'inhibitRules'>

/** Without its text and its routes. */
export const alertCost = 660

/** For each byte of `TextSize.own`, in the store and again in a thread that composes a message. */
export const ownTextCost = 1.4

/** Besides the text of its first alert. Most of it is a margin, because only small kinds can fill the reserve too. */
export const kindCost = 2200

/** An alert may be a source in up to eight indexes. */
export const inhibitionCost = ({ inhibitRules }: CostConfig): number => 60 * Math.min(inhibitRules.length, 8)

/** Alertmanager's JSON is written straight into its buffer. Templates keep all alerts as values, and their output. */
const messageRates = { json: [380, 1.12], template: [1300, 3], email: [1300, 6] } as const satisfies Record<
  string,
  Rate
>

/** For a group's delivery to one integration, while it waits in a queue or for a retry. */
const attemptCost = 5000

/** Returns a function that returns the costs of a route. */
export function routeCosts({ receivers }: CostConfig): (route: Route) => RouteCosts {
  const byName = new Map(receivers.map((receiver) => [receiver.name, receiver]))
  /** Of a rota's members, only one is on call. */
  const reachedBy = (name: string, depth = 0): readonly ReceiverConfig[] => {
    const receiver = depth < 10 ? byName.get(name) : undefined
    const others = (receiver?.passesTo ?? []).map((other) => reachedBy(other, depth + 1))
    const countOf = (some: readonly ReceiverConfig[]): number => some.flatMap((each) => each.integrations).length
    return receiver ? [receiver, ...(others.toSorted((a, b) => countOf(b) - countOf(a))[0] ?? [])] : []
  }
  return ({ receiver, escalate }) => {
    const own = reachedBy(receiver)
    const steps = own.some(({ integrations }) => integrations.length > 0) ? escalate : []
    const targets = [...own, ...steps.flatMap((step) => reachedBy(step.receiver))].flatMap(
      ({ integrations, rateLimit }) => integrations.map((entry) => ({ entry, isLimited: rateLimit !== undefined })),
    )
    const { length: count } = targets
    const limited = targets.filter(({ isLimited }) => isLimited).length
    const escalates = Math.min(steps.length, 1)
    const isSent = count > 0
    // Few messages are composed at once, so a small group needs the memory of its attempts instead of its message's.
    const attempts = targets.reduce(
      (sum, { entry }) => sum + Math.max(0, attemptCost - costAt(messageRateOf(entry), 700)),
      0,
    )
    return {
      isSent,
      alert: sum([
        [isSent ? 580 : 60, 0],
        [1000 * escalates + 1500 * limited, 0],
        ...targets.map(({ entry }) => messageRateOf(entry)),
      ]),
      group: [3800 + 14_000 * escalates + attempts, 1 + count],
      alertRows: [60 * count + 1000 * escalates + 2000 * limited, 3 * limited],
      groupRows: [350 + 800 * count + 800 * escalates, 1.3 + 2.6 * count + 3 * limited],
    }
  }
}

function messageRateOf({ name, config }: IntegrationConfig): Rate {
  if (name === 'email') return messageRates.email
  // The name determines the type.
  const webhook = name === 'webhook' ? (config as WebhookConfig) : undefined
  return webhook && hasStandardBody(webhook) && webhook.maxBodySize === 0 ? messageRates.json : messageRates.template
}

/** Adds rates. */
export function sum(rates: readonly Rate[]): Rate {
  return rates.reduce<Rate>((total, rate) => [total[0] + rate[0], total[1] + rate[1]], [0, 0])
}

/** Returns the cost for a text of this size. It is a whole number, so that totals return to zero. */
export function costAt([fixed, perByte]: Rate, size: number): number {
  return Math.ceil(fixed + perByte * size)
}

/** @param similar an alert in memory. Where both have the same value, it is stored only once */
export function textSizeOf({ labels, annotations, generatorURL }: Alert, similar: Alert | undefined): TextSize {
  const url = sizeOf(generatorURL)
  const size = { all: url, own: generatorURL === similar?.generatorURL ? 0 : url }
  addLabels(size, labels, similar?.labels)
  addLabels(size, annotations, similar?.annotations)
  return size
}

/** Returns the size of a group's labels in its key. */
export function groupSizeOf(route: Route, labels: LabelSet): number {
  const size = { all: route.key.length + route.receiver.length, own: 0 }
  addLabels(size, labels, undefined)
  return size.all
}

function addLabels(size: TextSize, { names, values }: LabelSet, similar: LabelSet | undefined): void {
  const shared = names.length <= maxCachedLabels ? similar : undefined
  for (let i = 0; i < names.length; i++) {
    const name = names[i] as string
    const value = values[i] as string
    const valueSize = sizeOf(value)
    // In JSON, a label has four quotes, a colon and a comma. In memory, it has a pointer, and a string has a header.
    size.all += name.length + valueSize + 6
    size.own +=
      name !== shared?.names[i] ? name.length + valueSize + 48 : value !== shared.values[i] ? valueSize + 22 : 6
  }
}

/** In JSON, `<` takes six bytes. And V8 stores two bytes for each character of a text that has a single Chinese one. */
function sizeOf(text: string): number {
  const { length } = text
  if (length < 32) return length
  const bytes = Buffer.byteLength(text)
  return Math.max(bytes > length ? 2 * length : 0, length < 256 ? bytes : Buffer.byteLength(goJsonString(text)))
}

/** Includes its place in the index, and in a list of all silences. */
export function silenceCost({ matchers, comment, createdBy, annotations }: Silence): number {
  let cost = 1500 + 3 * (sizeOf(comment) + createdBy.length + annotations.textLength) + 100 * annotations.size
  for (const { name, value, regexpSize } of matchers) cost += 400 + 3 * (name.length + sizeOf(value)) + 200 * regexpSize
  return cost
}

/** A record is in memory both as JSON and decoded. */
export function recordCost({ key, json }: Pick<RecordRow, 'key' | 'json'>): number {
  return json === '' ? 250 + key.length : 450 + 2 * key.length + Math.ceil(2.5 * json.length)
}

/** Returns the cost of an entry of the notification log. */
export function logEntryCost({ key, firing, resolved }: LogEntry): number {
  return 500 + 2 * key.length + 60 * (firing.length + resolved.length)
}

/** Returns the cost of a group's stored timer. */
export function timerCost({ name }: NamedTimer): number {
  return 250 + name.length
}
