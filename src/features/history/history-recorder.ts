// Listens to the event bus, and turns the events that are worth keeping into entries of the history.

import { type ConfigFiles, changedFiles } from '../../alerting/config/config-files.ts'
import type { RotaStore } from '../../alerting/rotas/rota-store.ts'
import { type Alert, isResolvedAt } from '../../model/alert.ts'
import { type DeliveryPath, fallbackFor, isFromOutbox, pathOfKey } from '../../model/delivery-path.ts'
import type { EventOf } from '../../model/events/event.ts'
import { type IntegrationRef, integrationFields, integrationName } from '../../model/integration-name.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Notification } from '../../model/notification.ts'
import { anyName, type RefusalPeriod, shortName } from '../../model/refusal-period.ts'
import { type Duration, hour, type Instant } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import { ExplainedAlerts } from './explained-alerts.ts'
import {
  type EntryFields,
  endedUnsent,
  type HistoryAlert,
  type HistoryKind,
  maxEntrySpan,
  noIntegrations,
  type RecordedDetails,
  sentByOther,
  type TextPairs,
} from './history-entry.ts'
import { recordInterventions } from './intervention-entries.ts'
import { HistoryQueue, type HistoryQueueOptions, type QueuedEntry } from './queue/history-queue.ts'
import { scheduleDetails, silenceDetails } from './silence-entries.ts'

/**
 * For this long, further changes of an alert's annotations only extend the entry of the first one. An annotation that
 * contains a measured value changes with each resend.
 */
const changeSpan: Duration = hour

/**
 * The maximum length of the error report about a configuration, in characters. A configuration may have hundreds of
 * errors.
 */
const maxConfigError = 4000

export interface HistoryRecorderOptions extends HistoryQueueOptions {
  /** Returns the text of the configuration in force, without its secrets. */
  readonly configText: () => string
  /** Returns the files of the configuration in force. Only their names are recorded. */
  readonly configFiles: () => ConfigFiles
  /** Whether to record what is sent to the integrations. */
  readonly hasPayloads: boolean
  readonly rotas: Pick<RotaStore, 'dutyAt'>
  readonly laterStepsOf: (path: DeliveryPath) => Pick<RecordedDetails, 'laterSteps'>
}

/**
 * An entry about a group. It is a repetition of the last entry with the same subject if both have the same content, and
 * their positions are consecutive.
 */
interface RepeatableEntry {
  readonly kind: HistoryKind
  readonly groupKey: string
  readonly subject: string
  readonly content: string
  /** The number of the flush or of the attempt. */
  readonly position: number
  /** Returns the other fields of the entry. Only called if the entry is not a repetition. */
  readonly fields: () => EntryFields
}

interface Flush extends Pick<Notification, 'groupKey' | 'receiver' | 'flush'> {
  readonly allEnded: ReadonlySet<Fingerprint>
}

interface LastEntry {
  readonly entry: QueuedEntry
  readonly content: string
  position: number
}

export class HistoryRecorder implements AsyncDisposable {
  /** Also takes the entries for which there is no event. */
  readonly queue: HistoryQueue
  readonly #options: HistoryRecorderOptions
  readonly #unsubscribe: () => void
  /** The entry about the last change of each alert that has changed since it started firing. */
  readonly #lastChanges = new Map<Fingerprint, QueuedEntry>()
  /** The last entries about each group, by group key and then by the subject of the entry. */
  readonly #lastOfGroups = new Map<string, Map<string, LastEntry>>()
  /** The alerts whose expiry is recorded. An alert can leave several groups, and the store. */
  readonly #expired = new WeakSet<Alert>()
  readonly #refusals = new WeakMap<RefusalPeriod, QueuedEntry>()
  readonly #explained = new ExplainedAlerts()
  #lastConfigHash: number | undefined
  #lastConfigFiles: ConfigFiles | undefined

  constructor(options: HistoryRecorderOptions) {
    this.#options = options
    this.queue = new HistoryQueue(options)
    this.#unsubscribe = options.bus.listen({
      'alert changed': (event) => this.#alertChanged(event),
      'alert removed': ({ alert }) => {
        this.#lastChanges.delete(alert.labels.fingerprint)
        this.#recordExpiry(alert)
      },
      'resolved alerts removed': ({ alerts, group }) => {
        this.#explained.add(alerts, group, 'done')
        for (const alert of alerts) this.#recordExpiry(alert)
      },
      ...recordInterventions((kind, fields) => this.#record(kind, fields), options.clock),
      'alerts refused': ({ period }) => this.#refused(period),
      'group opened': ({ groupKey, receiver, isContinued }) => {
        if (!isContinued) this.#record('group opened', { groupKey, receiver })
      },
      'group closed': ({ groupKey }) => {
        this.#lastOfGroups.delete(groupKey)
        this.#record('group closed', { groupKey })
      },
      'deliveries ended': ({ groupKey }) => this.#lastOfGroups.delete(groupKey),
      'notice queued': ({ type, groupKey, receiver, alert }) =>
        this.#record(type, {
          groupKey,
          receiver,
          alerts: [withLabels(alert)],
          annotations: textPairsOf(alert.annotations),
        }),
      'notification held': ({ type, integration, groupKey, alerts, reason, until }) => {
        const steps = options.laterStepsOf(pathOfKey(groupKey))
        const details = { reason, dueAt: timestampOf(until).text, ended: endedAmong(alerts), ...steps }
        this.#record(type, { groupKey, ...integrationFields(integration), alerts: referencesTo(alerts), details })
      },
      'end not sent': ({ type, integration, groupKey, alerts }) =>
        this.#record(type, { groupKey, ...integrationFields(integration), alerts: referencesTo(alerts) }),
      'attempt unanswered': (event) => this.#unanswered(event),
      'fallback started': ({ type, receiver, fallback }) => this.#record(type, { receiver, details: { fallback } }),
      'fallback ended': ({ type, receiver, fallback }) => this.#record(type, { receiver, details: { fallback } }),
      'notification stopped': (event) => this.#notificationStopped(event),
      'notification discarded': ({ notification }) => this.#discarded(notification),
      'alerts ended unsent': (event) => this.#endedUnsent(event),
      'escalation stopped': (event) => this.#escalationStopped(event),
      'notification attempted': (event) => this.#attempted(event),
      'notification sent': (event) => this.#sent(event),
      'remainder sent': (event) => this.#sent(event),
      'notification failed': (event) => this.#failed(event),
      'schedule changed': (event) => this.#record(`schedule ${event.change}`, { details: scheduleDetails(event) }),
      'schedule failed': (event) => this.#record('schedule failed', { details: scheduleDetails(event) }),
      'silence set': (event) =>
        this.#record(event.previous ? 'silence changed' : 'silence created', { details: silenceDetails(event) }),
      'silence expired': (event) => this.#record('silence expired', { details: silenceDetails(event) }),
      'config loaded': ({ file, hash }) => this.#configLoaded(file, hash),
      'config part refused': ({ part: { name, error = '' } }) =>
        this.#record('config refused', { details: { file: name, error: error.slice(0, maxConfigError) } }),
      'config refused': ({ file, error }) =>
        this.#record('config refused', { details: { file, error: error.slice(0, maxConfigError) } }),
    })
  }

  /** Takes note of restored alerts that have ended and left their groups. An earlier process has recorded that. */
  skipEnds(alerts: Iterable<Alert>): void {
    for (const alert of alerts) this.#expired.add(alert)
  }

  /** Stops listening, and writes the remaining entries. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#unsubscribe()
    await this.queue[Symbol.asyncDispose]()
  }

  /** Adds an entry about a notification, with what was sent if payloads are recorded. */
  #recordWithPayload(kind: HistoryKind, fields: EntryFields, payload: (() => string) | undefined): void {
    const { clock, hasPayloads } = this.#options
    this.queue.add(clock.now(), kind, fields, hasPayloads ? payload?.() : undefined)
  }

  #sent(event: EventOf<'notification sent' | 'remainder sent'>): void {
    const { notification, reason, attempts, took, insteadOf, problem, leftOut } = event
    const { path } = notification
    const failed = fallbackFor(path)
    const alerts = leftOut.length === 0 ? event.alerts : [...new Set(event.alerts).difference(new Set(leftOut))]
    const ended = endedAmong(alerts)
    const details = {
      reason,
      attempts,
      took,
      ended,
      ...(event.added && { added: [...event.added] }),
      ...(path.step && this.#options.laterStepsOf(path)),
      ...(insteadOf !== undefined && { insteadOf }),
      ...(failed !== undefined && { fallbackFor: failed }),
      ...(problem && { error: problem.error }),
    }
    const fields = {
      groupKey: notification.groupKey,
      ...integrationFields(event.integration),
      alerts: isFromOutbox(path) ? alerts.map(withLabels) : referencesTo(alerts),
      details,
    }
    this.#recordWithPayload('notification sent', fields, event.payload)
    if (leftOut.length > 0)
      this.#record('alerts left out', {
        ...fields,
        alerts: referencesTo(leftOut),
        details: { ended: endedAmong(leftOut) },
      })
  }

  #failed(event: EventOf<'notification failed'>): void {
    const { type, integration, groupKey, alerts, reason, lastError: error, attempts, refused, payload } = event
    this.#explained.add(alerts, { groupKey, receiver: integration.receiver }, 'failed')
    const isReplaced = !refused || event.isTemporary
    const details = { reason, error, attempts, ended: endedAmong(alerts), ...(isReplaced && { isReplaced }) }
    this.#recordWithPayload(
      type,
      { groupKey, alerts: referencesTo(alerts), ...integrationFields(integration), details },
      payload,
    )
  }

  #unanswered({
    type,
    integration,
    notification: { groupKey },
    alerts,
    startedAt,
  }: EventOf<'attempt unanswered'>): void {
    // The failure that ends this attempt needs an entry with its own time.
    this.#lastOfGroups.get(groupKey)?.delete(failuresOf(integration))
    const details = { ended: endedAmong(alerts) }
    this.queue.add(startedAt, type, {
      groupKey,
      ...integrationFields(integration),
      alerts: referencesTo(alerts),
      details,
    })
  }

  #refused(period: RefusalPeriod): void {
    const { cause: reason, name, example: labels, until } = period
    const known = this.#refusals.get(period)
    if (known !== undefined && until - known.at < maxEntrySpan) {
      this.queue.repeat(known, until)
      return
    }
    const entry = this.queue.add(until, 'alerts refused', {
      alerts: [withLabels({ labels })],
      details: { reason, ...(name !== anyName && { alertname: shortName(name) }) },
    })
    if (entry !== undefined) this.#refusals.set(period, entry)
  }

  #configLoaded(file: string, hash: number): void {
    const isNew = hash !== this.#lastConfigHash
    const configText = isNew ? { configText: this.#options.configText() } : {}
    const files = this.#options.configFiles()
    const changes = this.#lastConfigFiles && { changedFiles: changedFiles(this.#lastConfigFiles, files) }
    const entry = this.#record('config loaded', { details: { file, hash, ...changes }, ...configText })
    if (entry === undefined) return
    this.#lastConfigHash = hash
    this.#lastConfigFiles = files
  }

  /**
   * Records an alert that has started firing, has resolved, or has other annotations. Alerts that are only resent are
   * not recorded.
   */
  #alertChanged(event: EventOf<'alert changed'>): void {
    const { alert, previous, now } = event
    const isResolved = isResolvedAt(alert, now)
    const wasResolved = previous !== undefined && isResolvedAt(previous, now) && !this.#hasOutlastedDowntime(event)
    if (wasResolved) this.#recordExpiry(previous)
    const hasArrivedEnded =
      isResolved && (previous === undefined || previous.endsAt.at < Math.min(now, alert.startsAt.at))
    if (previous === undefined || hasArrivedEnded || (wasResolved && !isResolved)) this.#explained.begun(event)
    else this.#explained.continued(alert, previous)
    if (hasArrivedEnded) {
      const details = { startsAt: alert.startsAt.text, endsAt: alert.endsAt.text, hasArrivedEnded }
      this.queue.add(now, 'alert resolved', {
        alerts: [withLabels(alert)],
        annotations: textPairsOf(alert.annotations),
        details,
      })
    } else if (previous === undefined || wasResolved !== isResolved) {
      if (previous !== undefined) this.#lastChanges.delete(alert.labels.fingerprint)
      this.queue.addAlert(now, isResolved ? 'alert resolved' : 'alert firing', alert)
    } else if (!isResolved && !previous.annotations.equals(alert.annotations)) {
      this.#annotationsChanged(alert, now)
    }
  }

  /**
   * Whether an alert had expired only because the server was down: its client still has the same episode, and no one
   * was notified of an end.
   */
  #hasOutlastedDowntime({ alert, previous, isConfirmedAfterRestart }: EventOf<'alert changed'>): boolean {
    return (
      isConfirmedAfterRestart === true &&
      previous?.startsAt.at === alert.startsAt.at &&
      !isResolvedAt(previous, previous.updatedAt.at) &&
      !this.#expired.has(previous)
    )
  }

  #annotationsChanged(alert: Alert, now: Instant): void {
    const { fingerprint } = alert.labels
    const last = this.#lastChanges.get(fingerprint)
    if (last !== undefined && now - last.at < changeSpan) {
      this.queue.repeat(last, now)
      return
    }
    const entry = this.queue.add(now, 'alert changed', alert)
    if (entry !== undefined) this.#lastChanges.set(fingerprint, entry)
  }

  /**
   * Records an alert that has ended although no client has resolved it. No event marks that moment, so the entry is
   * added later.
   */
  #recordExpiry(alert: Alert): void {
    const { labels, startsAt, endsAt, updatedAt } = alert
    if (isResolvedAt(alert, updatedAt.at) || this.#expired.has(alert)) return
    this.#expired.add(alert)
    this.queue.add(endsAt.at, 'alert expired', {
      alerts: [{ fingerprint: labels.fingerprint }],
      details: { startsAt: startsAt.text, endsAt: endsAt.text },
    })
  }

  #notificationStopped({
    reason,
    notification,
    alerts: stopped,
    integration,
    isAcknowledged,
    isUnsent,
    isSentByOther,
    sender,
  }: EventOf<'notification stopped'>): void {
    const listed = (): readonly Alert[] => {
      const fingerprints = new Set(stopped.map(({ fingerprint }) => fingerprint))
      return notification.alerts.filter(({ labels }) => fingerprints.has(labels.fingerprint))
    }
    if (isUnsent && integration !== undefined) {
      this.#endedUnsent({ notification, integration, alerts: listed() })
      return
    }
    const flush = flushOf(notification)
    // Prometheus resends a resolved alert for 15 minutes. "Not notified" would then read as if a message was missing.
    const isResent = (alert: Alert): boolean =>
      isResolvedAt(alert, notification.now) && this.#isDone(alert, notification)
    const resent = new Set(endedAmong(notification.alerts.filter(isResent)))
    const alerts = resent.size === 0 ? stopped : stopped.filter(({ fingerprint }) => !resent.has(fingerprint))
    if (alerts.length === 0) return
    if (reason === 'duplicate') {
      const fingerprints = alerts.map(({ fingerprint }) => fingerprint)
      const cause = (isAcknowledged && 'acknowledged') || (isSentByOther && sentByOther)
      const by = cause === sentByOther && sender !== undefined ? [sender] : []
      this.#recordFlush(flush, {
        kind: 'notification unnecessary',
        integration,
        fingerprints,
        ...(cause && { details: { reason: cause, by } }),
      })
      return
    }
    const firing = listed().filter(({ labels }) => !flush.allEnded.has(labels.fingerprint))
    this.#explained.add(firing, notification, 'suppressed')
    const onCall = this.#onCallIn(notification.receiver)
    for (const { by, fingerprints } of byCause(alerts))
      this.#recordFlush(flush, { kind: 'alerts suppressed', fingerprints, details: { reason, by, ...onCall } })
  }

  #escalationStopped({ groupKey, receiver, dueAt, reason, alerts }: EventOf<'escalation stopped'>): void {
    const details = { reason, dueAt: timestampOf(dueAt).text, ended: [], ...this.#onCallIn(receiver, dueAt) }
    for (const { by, fingerprints } of byCause(alerts))
      this.#record('alerts suppressed', {
        groupKey,
        receiver,
        alerts: fingerprints.map((fingerprint) => ({ fingerprint })),
        details: { ...details, by },
      })
  }

  /** Alerts are suppressed before a rota picks its member, so the key of such an entry does not name the member. */
  #onCallIn(receiver: string, at: Instant = this.#options.clock.now()): Pick<RecordedDetails, 'onCall'> {
    const duty = this.#options.rotas.dutyAt(receiver, at)
    return duty === undefined ? {} : { onCall: duty.receiver }
  }

  #isDone(alert: Alert, notification: Notification): boolean {
    return this.#explained.causeOf(alert, notification) === 'done'
  }

  /** Records each alert once, because such a receiver often has very many, and they change between all flushes. */
  #discarded(notification: Notification): void {
    const { groupKey, receiver } = notification
    const alerts = notification.alerts.filter((alert) => !this.#isDone(alert, notification))
    if (alerts.length === 0) return
    this.#explained.add(alerts, notification, 'done')
    const details = { reason: noIntegrations, by: [], ended: endedAmong(alerts) }
    this.#record('alerts suppressed', { groupKey, receiver, alerts: referencesTo(alerts), details })
  }

  #endedUnsent({ notification, integration, alerts }: Omit<EventOf<'alerts ended unsent'>, 'type'>): void {
    const { flush, path } = notification
    const isFirst = flush === 1 && path.step === undefined && !isFromOutbox(path)
    const causeOf = (alert: Alert) => this.#explained.causeOf(alert, notification) ?? (isFirst ? 'first' : 'later')
    for (const [cause, some] of Map.groupBy(alerts, causeOf))
      if (cause !== 'done')
        this.#recordFlush(flushOf(notification), {
          kind: 'notification unnecessary',
          integration,
          fingerprints: some.map(({ labels }) => labels.fingerprint),
          details: { reason: endedUnsent[cause], by: [] },
        })
  }

  /** Records the outcome of a flush. Extends the entry of the previous flush if the outcome is the same. */
  #recordFlush(
    { groupKey, receiver, flush, allEnded }: Flush,
    {
      kind,
      integration,
      fingerprints,
      details,
    }: {
      readonly kind: HistoryKind
      readonly integration?: IntegrationRef | undefined
      readonly fingerprints: readonly Fingerprint[]
      readonly details?: Pick<RecordedDetails, 'reason' | 'by' | 'onCall'>
    },
  ): void {
    const fields = integration === undefined ? { receiver } : integrationFields(integration)
    const ended = allEnded.size === 0 ? [] : fingerprints.filter((fingerprint) => allEnded.has(fingerprint))
    this.#recordRepeatable({
      subject: [kind, ...Object.values(fields), details?.reason, details?.onCall, ...(details?.by ?? [])].join('\n'),
      content: `${fingerprints} ${ended}`,
      position: flush,
      kind,
      groupKey,
      fields: () => ({
        ...fields,
        alerts: fingerprints.map((fingerprint) => ({ fingerprint })),
        details: { ...details, ended },
      }),
    })
  }

  /** Records a failed attempt that is retried. Other entries record the success, or the final failure. */
  #attempted(event: EventOf<'notification attempted'>): void {
    const { integration, groupKey, alerts, attempt, error, retry, took, isSkipped } = event
    if (error === undefined || retry !== true) return
    this.#explained.add(alerts, { groupKey, receiver: integration.receiver }, 'failed')
    this.#recordRepeatable({
      subject: failuresOf(integration),
      content: error,
      position: attempt,
      kind: 'attempt failed',
      groupKey,
      fields: () => ({
        ...integrationFields(integration),
        alerts: referencesTo(alerts),
        details: { error, took, ended: endedAmong(alerts), ...(isSkipped && { isSkipped }) },
      }),
    })
  }

  /** Adds an entry about a group. If it is a repetition of an earlier entry, extends that entry instead. */
  #recordRepeatable({ kind, groupKey, subject, content, position, fields }: RepeatableEntry): void {
    const ofGroup = this.#lastOfGroups.getOrInsertComputed(groupKey, () => new Map())
    const last = ofGroup.get(subject)
    const now = this.#options.clock.now()
    const isRepetition = last?.content === content && last.position === position - 1
    if (isRepetition && now - last.entry.at < maxEntrySpan) {
      last.position = position
      this.queue.repeat(last.entry, now)
      return
    }
    const entry = this.#record(kind, { groupKey, ...fields() })
    ofGroup.delete(subject)
    // Each silence is a new subject, and a group may stay open for months. The oldest come first.
    for (const [old, { entry }] of ofGroup) {
      if (now - entry.at < maxEntrySpan) break
      ofGroup.delete(old)
    }
    if (entry !== undefined) ofGroup.set(subject, { entry, content, position })
  }

  /** Adds an entry. Returns undefined if it was dropped. */
  #record(kind: HistoryKind, fields: EntryFields): QueuedEntry | undefined {
    return this.queue.add(this.#options.clock.now(), kind, fields)
  }
}

function flushOf({ groupKey, receiver, flush, alerts }: Notification): Flush {
  return { groupKey, receiver, flush, allEnded: new Set(endedAmong(alerts)) }
}

/** Puts the alerts together that the same silences, alerts or time intervals suppress. */
function byCause(
  alerts: EventOf<'notification stopped'>['alerts'],
): readonly { readonly by: readonly string[]; readonly fingerprints: readonly Fingerprint[] }[] {
  return Array.from(Map.groupBy(alerts, ({ by }) => by.join('\n')).values(), (stopped) => ({
    by: stopped[0]?.by ?? [],
    fingerprints: stopped.map(({ fingerprint }) => fingerprint),
  }))
}

function failuresOf(integration: IntegrationRef): string {
  return ['attempt failed', integration.receiver, integrationName(integration)].join('\n')
}

/** @param alerts those of a notification, in which only a resolved alert has an end */
function endedAmong(alerts: readonly Alert[]): readonly Fingerprint[] {
  return alerts.filter((alert) => isResolvedAt(alert, Number.POSITIVE_INFINITY)).map(({ labels }) => labels.fingerprint)
}

/** Identifies alerts in an entry. Their labels are in earlier entries. */
function referencesTo(alerts: readonly Alert[]): readonly HistoryAlert[] {
  return alerts.map(({ labels }) => ({ fingerprint: labels.fingerprint }))
}

/** Identifies an alert in an entry that may be the first one about it. */
function withLabels({ labels }: Pick<Alert, 'labels'>): HistoryAlert {
  return { fingerprint: labels.fingerprint, labels: textPairsOf(labels) }
}

function textPairsOf({ names, values }: LabelSet): TextPairs {
  return { names, values }
}
