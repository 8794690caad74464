// One morning for the tests of the delivery. The alerts db-1 and db-2 fire from 09:00. Unless a test says otherwise,
// the last message was sent at 10:00, an alert resolves at 10:30, and it is 11:00 now.

import type { CurrentState, RecheckedAlert } from '../../src/alerting/delivery/current-state.ts'
import { DeliveryStatuses } from '../../src/alerting/delivery/delivery-status.ts'
import { DeliveryLoops, type DeliveryOptions } from '../../src/alerting/delivery/retries/delivery-loops.ts'
import { soleTurns } from '../../src/alerting/delivery/turns.ts'
import {
  type Hold,
  identitiesOf,
  LastNotification,
  withHold,
} from '../../src/alerting/notification-log/last-notification.ts'
import { entryKey, type LogEntry } from '../../src/alerting/notification-log/log-entry.ts'
import { NotificationLog } from '../../src/alerting/notification-log/notification-log.ts'
import type { AttemptResult, FailedAttempt, Integration } from '../../src/integrations/integration.ts'
import { type Alert, isResolvedAt } from '../../src/model/alert.ts'
import { type DeliveryPath, directPath, keyOf } from '../../src/model/delivery-path.ts'
import type { EventOf, TocsinEvent } from '../../src/model/events/event.ts'
import { EventBus } from '../../src/model/events/event-bus.ts'
import type { IntegrationRef } from '../../src/model/integration-name.ts'
import type { Notification } from '../../src/model/notification.ts'
import { day, hour, second } from '../../src/model/time/instant.ts'
import { notificationWith } from './delivery.ts'
import { ManualClock, settle } from './manual-clock.ts'
import { firingAlert, namesOf, resolvedAlert } from './named-alerts.ts'
import { plainDelivery } from './plain-delivery.ts'
import { memoryStorage } from './storage/memory-storage.ts'
import { at } from './times-of-day.ts'

export const now = at('11:00')

export const db1 = firingAlert('db-1')
export const db2 = firingAlert('db-2')
export const db1Resolved = resolvedAlert('db-1', '10:30')
export const db2Resolved = resolvedAlert('db-2', '10:30')

export const fingerprintsOf = (...alerts: readonly Alert[]): string[] => alerts.map(({ labels }) => labels.fingerprint)

export const hook: IntegrationRef = { receiver: 'team', name: 'webhook', index: 0 }
export const groupPath = directPath('{}:{}')
export const stepPath: DeliveryPath = { ...groupPath, step: { from: 'first-line', id: '1' } }
export const fallbackPath: DeliveryPath = { ...groupPath, fallbacks: [{ failed: 'first-line' }] }

/** The notification of a flush at 11:00. */
export function flushOf(alerts: readonly Alert[], more: Partial<Notification> = {}): Notification {
  return notificationWith({ groupKey: keyOf(more.path ?? groupPath), alerts, now, repeatInterval: 4 * hour, ...more })
}

export interface Logged extends Partial<Pick<LogEntry, 'groupKey' | 'at' | 'data' | 'receivedAt' | 'sender'>> {
  readonly to?: IntegrationRef
  /** Present if a rate limit has held the notification. The digest is due at 11:10. */
  readonly hold?: Partial<Hold>
  /** The alerts that have resolved under a silence since. */
  readonly withheld?: readonly Alert[]
}

/** The entry of the notification log for a message with these alerts. */
export function entryWith(
  alerts: readonly Alert[],
  { to = hook, hold, withheld = [], ...more }: Logged = {},
): LogEntry {
  const { groupKey = groupPath.group } = more
  const { firing = [], resolved = [] } = Object.groupBy(alerts, (each) =>
    isResolvedAt(each, now) ? 'resolved' : 'firing',
  )
  const entry = {
    key: entryKey(groupKey, to),
    groupKey,
    receiver: to.receiver,
    integration: to.name,
    index: to.index,
    at: at('10:00'),
    expiresAt: now + hour,
    ...identitiesOf(groupKey, firing, resolved),
    ...more,
    ...(hold && { data: withHold(undefined, { dueAt: at('11:10'), hasIncident: false, sentAt: undefined, ...hold }) }),
  }
  const ended = withheld.map(({ labels }) => labels)
  const data = new LastNotification(entry).dataIfResolved(ended)
  return data ? { ...entry, data } : entry
}

export const lastWith = (...entry: Parameters<typeof entryWith>) => new LastNotification(entryWith(...entry))

/** The current state of a group with these alerts. All pass, except those with a verdict for their name. */
export function currentStateOf(
  group: readonly Alert[],
  verdicts: Readonly<Record<string, RecheckedAlert['verdict']>> = {},
): CurrentState {
  const recheck = (copy: Alert): RecheckedAlert => {
    const { endsAt } = group.find(({ labels }) => labels.fingerprint === copy.labels.fingerprint) ?? copy
    return { alert: { ...copy, endsAt }, verdict: verdicts[copy.labels.get('alertname')] ?? 'passes' }
  }
  return {
    prepare: () => undefined,
    recheck: (copies) => copies.map(recheck),
    withDeliveryHints: (notification) => notification,
    groupOf: () => group,
    lastMinuteOnDuty: () => undefined,
    awaitsResend: () => false,
    isOutdated: () => false,
  }
}

export const accepted: AttemptResult = { sent: true }
export const refused: FailedAttempt = { sent: false, retry: false, reason: 'clientError', error: 'status 400' }
export const failed: FailedAttempt = { sent: false, retry: true, reason: 'serverError', error: 'status 500' }
export const throttled: FailedAttempt = { ...failed, reason: 'rateLimited', error: 'status 429', after: 30 * second }
export const loginRefused: FailedAttempt = { ...failed, error: 'wrong password', isClientRefused: true }

/** An attempt that hangs ends when it is aborted, or when the test calls `answer`. */
export type Answer = AttemptResult | 'hangs'

/** A clock at 11:00, an empty notification log, and a webhook that gives these answers and then accepts everything. */
export function setUpDelivery(answers: readonly Answer[] = [], settings: Partial<Integration> = {}) {
  const clock = new ManualClock(now)
  const bus = new EventBus()
  const notificationLog = new NotificationLog({ clock, bus, storage: memoryStorage(), retention: 5 * day })
  const coming = [...answers]
  const hanging: ((result: AttemptResult) => void)[] = []
  /** For each attempt, the seconds since 11:00 and its alerts. */
  const attempts: string[] = []
  const integration: Integration = {
    name: 'webhook',
    index: 0,
    sendResolved: true,
    async send({ alerts }, signal) {
      attempts.push(`${(clock.now() - now) / second} ${namesOf(alerts, now)}`)
      const answer = coming.shift() ?? accepted
      if (answer !== 'hangs') return answer
      return new Promise((resolve) => {
        hanging.push(resolve)
        signal.addEventListener('abort', () => resolve({ ...failed, error: 'aborted' }))
      })
    },
    close: async () => {},
    ...settings,
  }
  return {
    clock,
    bus,
    notificationLog,
    integration,
    attempts,
    /** Ends the oldest attempt that hangs. */
    async answer(result: AttemptResult): Promise<void> {
      hanging.shift()?.(result)
      await settle()
    },
    /** Returns a list to which all further events of a type are added. */
    eventsOf<Type extends TocsinEvent['type']>(type: Type): readonly EventOf<Type>[] {
      const events: EventOf<Type>[] = []
      bus.on(type, (event) => events.push(event))
      return events
    },
  }
}

/** Like `setUpDelivery`, with delivery loops that have the webhook as `hook`. The first back-off is half a second. */
export function setUpLoops(
  answers: readonly Answer[] = [],
  { settings, ...options }: Partial<DeliveryOptions> & { readonly settings?: Partial<Integration> } = {},
) {
  const scene = setUpDelivery(answers, settings)
  const loops = new DeliveryLoops({ ...plainDelivery, ...scene, random: () => 0.5, turns: soleTurns, ...options })
  loops.replaceIntegrations(new Map([['team', [scene.integration]]]))
  const statuses = new DeliveryStatuses({
    ...scene,
    alerts: new Map(),
    queue: { digestsOf: () => [] },
    dueAtOf: ({ envelope }) => envelope.dueAt,
    isBeingSent: () => false,
    sendsResolved: (integration) => loops.sendsResolved(integration),
  })
  const group = {}
  return {
    ...scene,
    loops,
    statuses,
    group,
    flush: (...flushed: Parameters<typeof flushOf>) => loops.notify(flushOf(...flushed), group),
    /** Flushes another group, which has one alert with this name. */
    flushOther: (name: string, receiver = 'team') =>
      loops.notify(flushOf([firingAlert(name)], { path: directPath(`{}:{alertname="${name}"}`), receiver }), {}),
  }
}
