// Summarizes the events of a short time in one small message, which has counts and the ids of a few silences.

import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { TocsinEvent } from '../../model/events/event.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { WireChange } from '../tocsin/schema.ts'

/** When more silences than this have changed, the message has their number but not their ids. */
const maxSilenceIds = 50

/** The events that change what the web page shows. */
export const liveEvents = [
  'alert changed',
  'alert removed',
  'alert acknowledged',
  'acknowledgement ended',
  'escalations changed',
  'dead letters changed',
  'override changed',
  'shift began',
  'schedule changed',
  'schedule failed',
  'silence set',
  'silence expired',
  'silence removed',
  'group opened',
  'group flushed',
  'group closed',
  'notification attempted',
  'notification sent',
  'remainder sent',
  'notification held',
  'fallback started',
  'fallback ended',
  'notification failed',
  'receiver tested',
  'config loaded',
  'config refused',
  'kubernetes state changed',
  'problems changed',
  'heartbeat changed',
  'cluster changed',
  'cluster clocks compared',
  'rows shared',
] as const satisfies readonly TocsinEvent['type'][]

export type LiveEvent = Extract<TocsinEvent, { readonly type: (typeof liveEvents)[number] }>

type AlertChange = 'fired' | 'resolved' | 'changed'

export class ChangeCounter {
  #alerts = { fired: 0, resolved: 0, changed: 0 }
  #actions: Pick<WireChange, 'acknowledgements' | 'escalations' | 'deadLetters' | 'rotas'> = {}
  #silenceIds = new Set<string>()
  #schedules = 0
  #groups = 0
  #notifications = { sent: 0, failed: 0 }
  #config: WireChange['config']
  #hasClusterChanged = false
  #haveReceiversChanged = false

  /** Counts an event. Returns false when the event does not change what the web page shows. */
  add(event: LiveEvent, now: Instant): boolean {
    switch (event.type) {
      case 'alert changed': {
        const change =
          alertChange(event.alert, event.previous, now) ?? (event.isConfirmedAfterRestart ? 'changed' : undefined)
        if (change === undefined) return false
        this.#alerts[change]++
        return true
      }
      case 'alert acknowledged':
      case 'acknowledgement ended':
        this.#actions = { ...this.#actions, acknowledgements: true }
        return true
      case 'escalations changed':
        this.#actions = { ...this.#actions, escalations: true }
        return true
      case 'dead letters changed':
        this.#actions = { ...this.#actions, deadLetters: true }
        return true
      case 'override changed':
      case 'shift began':
        this.#actions = { ...this.#actions, rotas: true }
        return true
      case 'alert removed':
        this.#alerts.resolved++
        return true
      case 'schedule changed':
      case 'schedule failed':
        this.#schedules++
        return true
      case 'silence set':
      case 'silence expired':
        this.#silenceIds.add(event.silence.id)
        return true
      case 'silence removed':
        this.#silenceIds.add(event.id)
        return true
      case 'group opened':
      case 'group flushed':
      case 'group closed':
        this.#groups++
        return true
      case 'notification attempted':
        // An attempt that is retried has no other event, but its receiver is now failing.
        if (event.error === undefined) return false
        this.#haveReceiversChanged = true
        return true
      case 'notification sent':
      case 'remainder sent':
        this.#notifications.sent++
        return true
      case 'notification failed':
        this.#notifications.failed++
        return true
      case 'receiver tested':
        this.#haveReceiversChanged = true
        return true
      case 'notification held':
      case 'fallback started':
      case 'fallback ended':
        this.#haveReceiversChanged = true
        this.#groups++
        return true
      case 'rows shared':
        // Another instance of the cluster has notified. For changed silences and alerts, there are other events.
        if (event.kind !== 'notification log' || event.direction === 'sent' || event.count === 0) return false
        this.#notifications.sent += event.count
        return true
      case 'problems changed':
      case 'heartbeat changed':
      case 'cluster changed':
      case 'cluster clocks compared':
      case 'kubernetes state changed':
        this.#hasClusterChanged = true
        return true
      case 'config loaded':
        this.#config = { loaded: true }
        return true
      case 'config refused':
        this.#config = { loaded: false, error: event.error }
        return true
      default:
        return event satisfies never
    }
  }

  /** Returns the message without its field `now`, and resets all counts. */
  take(): Omit<WireChange, 'now'> {
    const alerts = this.#alerts
    const actions = this.#actions
    const ids = this.#silenceIds
    const schedules = this.#schedules
    const groups = this.#groups
    const notifications = this.#notifications
    const hasNotifications = notifications.sent + notifications.failed > 0 || this.#haveReceiversChanged
    const config = this.#config
    const hasClusterChanged = this.#hasClusterChanged
    this.#alerts = { fired: 0, resolved: 0, changed: 0 }
    this.#actions = {}
    this.#silenceIds = new Set()
    this.#schedules = 0
    this.#groups = 0
    this.#notifications = { sent: 0, failed: 0 }
    this.#haveReceiversChanged = false
    this.#config = undefined
    this.#hasClusterChanged = false
    return {
      ...(alerts.fired + alerts.resolved + alerts.changed > 0 ? { alerts } : {}),
      ...actions,
      ...(ids.size > 0 ? { silences: { count: ids.size, ids: ids.size > maxSilenceIds ? [] : [...ids] } } : {}),
      ...(schedules > 0 ? { schedules } : {}),
      ...(groups > 0 ? { groups } : {}),
      ...(hasNotifications ? { notifications } : {}),
      ...(config === undefined ? {} : { config }),
      ...(hasClusterChanged && { cluster: true as const }),
    }
  }
}

/**
 * Returns how an alert has changed; undefined for a resend that only moves the alert's end. Prometheus resends every
 * firing alert each minute.
 */
function alertChange(alert: Alert, previous: Alert | undefined, now: Instant): AlertChange | undefined {
  const isResolved = isResolvedAt(alert, now)
  if (previous === undefined) return isResolved ? undefined : 'fired'
  // `previous` may have resolved after it was received, by reaching its end.
  const wasResolved = isResolvedAt(previous, now)
  if (wasResolved !== isResolved) return isResolved ? 'resolved' : 'fired'
  if (isResolved) return undefined
  const isResend =
    alert.annotations.equals(previous.annotations) &&
    alert.startsAt.at === previous.startsAt.at &&
    alert.generatorURL === previous.generatorURL
  return isResend ? undefined : 'changed'
}
