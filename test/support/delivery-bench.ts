// The surroundings of digests, the outbox, fallbacks and rotas, without routes and groups. The clock starts at 10:00,
// like the examples in the comments of src/alerting/delivery.

import { AlertStore } from '../../src/alerting/alerts/alert-store.ts'
import type { CurrentState, RecheckedAlert } from '../../src/alerting/delivery/current-state.ts'
import { DeliveryChain } from '../../src/alerting/delivery/delivery-chain.ts'
import { DeliveryStatuses } from '../../src/alerting/delivery/delivery-status.ts'
import { digestEnvelope, digestNotification } from '../../src/alerting/delivery/outbox/outbox-entry.ts'
import { type QueuedNotice, QueuedNotices } from '../../src/alerting/delivery/outbox/queued-notices.ts'
import { soleTurns } from '../../src/alerting/delivery/turns.ts'
import { type Hold, identitiesOf, withHold } from '../../src/alerting/notification-log/last-notification.ts'
import { NotificationLog } from '../../src/alerting/notification-log/notification-log.ts'
import { RotaStore } from '../../src/alerting/rotas/rota-store.ts'
import type { Integration } from '../../src/integrations/integration.ts'
import { type Alert, isResolvedAt } from '../../src/model/alert.ts'
import type { DeliveryPolicy } from '../../src/model/delivery-policy.ts'
import { EventBus } from '../../src/model/events/event-bus.ts'
import type { IntegrationRef } from '../../src/model/integration-name.ts'
import { withMarks } from '../../src/model/marks.ts'
import type { Notification } from '../../src/model/notification.ts'
import { day, hour, type Instant, minute } from '../../src/model/time/instant.ts'
import { RecordStore } from '../../src/platform/records/record-store.ts'
import { notificationWith } from './delivery.ts'
import { ManualClock, settle } from './manual-clock.ts'
import { nameOf, namesOf } from './named-alerts.ts'
import { memoryStorage } from './storage/memory-storage.ts'
import { at, timeOf } from './times-of-day.ts'

export const forStep = (alert: Alert): Alert => withMarks(alert, { escalation: { from: 'first', after: minute } })
export const webhookOf = (receiver: string, index = 0): IntegrationRef => ({ receiver, name: 'webhook', index })

/** The envelope of a digest of the receiver `team`. */
export const digestAt = (dueAt: string, index = 0) => digestEnvelope(webhookOf('team', index), at(dueAt))

/** That digest as the outbox flushes it when it is due. */
export const digestOf = (alerts: readonly Alert[], dueAt = '10:10'): Notification =>
  digestNotification(digestAt(dueAt), alerts, { now: at(dueAt), externalURL: '', flush: 1 })

/** An alert that the group `group` has added to a digest. */
export const heldEntry = (alert: Alert, { dueAt = '10:10', index = 0, groupKey = 'group', isNew = true } = {}) => ({
  envelope: digestAt(dueAt, index),
  alert,
  source: { groupKey, isNew },
})

/** What the rest of the server would answer. Tests change it. Alerts are given by their names. */
interface Server {
  /** All other alerts pass. */
  rechecks: Record<string, Omit<RecheckedAlert, 'alert'>>
  outdated: readonly string[]
  awaitsResend: readonly string[]
  group: readonly Alert[]
  /** The result of `CurrentState.prepare`. */
  preparing: Promise<unknown> | undefined
  startAt: Instant
}

interface LogOptions {
  readonly integration?: IntegrationRef
  readonly hold?: Hold | undefined
}

/** Returns `DeliverySources`, and the means to control them. Pass an earlier storage to restart. */
export function deliverySources({ storage = memoryStorage(), start = '10:00' } = {}) {
  const clock = new ManualClock(at(start))
  const bus = new EventBus()
  const retention = day
  const alerts = new AlertStore({ clock, bus, storage, gcInterval: 100 * day, perAlertnameLimit: 0 })
  const notificationLog = new NotificationLog({ clock, bus, storage, retention })
  const server: Server = { rechecks: {}, outdated: [], awaitsResend: [], group: [], preparing: undefined, startAt: 0 }
  const currentState: CurrentState = {
    prepare: () => server.preparing,
    recheck: (copies) =>
      copies.map((copy) => ({
        alert: withMarks(alerts.find(copy.labels.fingerprint) ?? copy, copy.marks ?? {}),
        verdict: 'passes',
        ...server.rechecks[nameOf(copy)],
      })),
    withDeliveryHints: (notification) => notification,
    groupOf: ({ path }) => (path.kind === 'group' ? server.group : []),
    lastMinuteOnDuty: () => undefined,
    awaitsResend: (alert) => server.awaitsResend.includes(nameOf(alert)),
    isOutdated: (alert) => server.outdated.includes(nameOf(alert)),
  }
  return {
    clock,
    bus,
    storage,
    alerts,
    notificationLog,
    currentState,
    retention,
    server,
    records: new RecordStore({ clock, storage }),
    turns: soleTurns,
    externalURL: () => '',
    startAt: () => server.startAt,
    until: (time: string) => clock.advanceTo(at(time)),
    /** Resolves at that time. */
    waitUntil: (time: string) => new Promise<void>((resolve) => clock.at(at(time), resolve)),
    /** Writes to the notification log that these alerts are sent, or held, now. */
    log(groupKey: string, listed: readonly Alert[], { integration = webhookOf('team'), hold }: LogOptions = {}) {
      const now = clock.now()
      const { firing = [], over = [] } = Object.groupBy(listed, (each) => (isResolvedAt(each, now) ? 'over' : 'firing'))
      const entry = {
        groupKey,
        integration,
        at: now,
        repeatInterval: undefined,
        data: hold && withHold(undefined, hold),
      }
      return notificationLog.record({ ...entry, ...identitiesOf(groupKey, firing, over) })
    },
    /** Emits `notification sent`. */
    announce(notification: Notification, integration = webhookOf(notification.receiver)): void {
      const details = { reason: 'first notification', leftOut: [], attempts: 1, took: 0, problem: undefined } as const
      bus.emit({ type: 'notification sent', integration, notification, alerts: notification.alerts, ...details })
    },
  }
}

/** Adds the queue of the outbox and the delivery statuses. Nothing is sent. */
export function queueBench(onChange: (notice: QueuedNotice) => void = () => {}, sources = deliverySources()) {
  const queue = new QueuedNotices({ ...sources, onChange })
  const dueAtOf = ({ envelope }: QueuedNotice) => envelope.dueAt
  const statuses = new DeliveryStatuses({
    ...sources,
    queue,
    dueAtOf,
    isBeingSent: () => false,
    sendsResolved: () => true,
  })
  return { ...sources, queue, statuses, dueAtOf }
}

/** Adds the whole delivery. Each of the policies is a receiver with one webhook, which works unless a test says so. */
export function chainBench(policies: readonly DeliveryPolicy[], sources = deliverySources()) {
  const { clock, alerts, server } = sources
  const rotas = new RotaStore({ ...sources, isAlone: () => true })
  const chain = new DeliveryChain({
    ...sources,
    rotas,
    random: () => 0.5,
    isAcknowledged: () => false,
    endedAlertsOf: () => [],
  })
  /** By receiver. With a promise, the webhook accepts a message when that resolves. */
  const answers: Record<string, 'works' | 'fails' | Promise<void>> = {}
  /** The accepted messages, such as `10:02 backup: A -B`. */
  const accepted: string[] = []
  const webhook = (receiver: string): Integration => ({
    name: 'webhook',
    index: 0,
    sendResolved: true,
    close: async () => {},
    async send(delivery) {
      if ((await answers[receiver]) === 'fails')
        return { sent: false, retry: true, reason: 'serverError', error: '500' }
      accepted.push(`${timeOf(clock.now())} ${receiver}: ${namesOf(delivery.alerts)}`)
      return { sent: true }
    },
  })
  chain.configure(policies, new Map(policies.map(({ name }) => [name, [webhook(name)]])))
  const group = {}
  /** Makes these the alerts of the group, and returns its notification for `team`. */
  const notificationOf = (flushed: readonly Alert[], more: Partial<Notification> = {}): Notification => {
    alerts.replace(flushed)
    server.group = flushed
    return notificationWith({ groupKey: 'group', now: clock.now(), repeatInterval: 4 * hour, alerts: flushed, ...more })
  }
  /** Flushes the group, and waits for the first attempt. */
  const flush = (...flushed: readonly Alert[]): Promise<void> => {
    void chain.fallbacks.notify(notificationOf(flushed), group)
    return settle()
  }
  return { ...sources, chain, fallbacks: chain.fallbacks, answers, accepted, group, notificationOf, flush }
}
