// Traces requests, routing, flushes, stages and attempts, with the names and attributes of Alertmanager's spans.

import { AsyncLocalStorage } from 'node:async_hooks'
import { suppressionReasons } from '../../alerting/telemetry/notification-metrics.ts'
import type { TracedRequest } from '../../api/plugins/traced-requests.ts'
import type { AttemptTrace } from '../../integrations/integration.ts'
import type { Delivery, Notification } from '../../model/notification.ts'
import type { Span, TraceExporter } from './span.ts'

/**
 * Alertmanager uses the same stage for inhibition and silences. The attribute `alerting.suppressed.reason`
 * distinguishes them.
 */
const stageSpans = {
  inhibited: 'notify.MuteStage.Exec',
  inactive: 'notify.TimeActiveStage.Exec',
  muted: 'notify.TimeMuteStage.Exec',
  silenced: 'notify.MuteStage.Exec',
  duplicate: 'notify.DedupStage.Exec',
  record: 'notify.SetNotifiesStage.Exec',
} as const

/**
 * In characters. A client needs no credentials to have a path of a megabyte traced, and thousands of spans may wait for
 * the collector.
 */
const maxPathLength = 512

/** Creates the spans. While there is no exporter, it does nothing. */
export class Tracing {
  #exporter: TraceExporter | undefined
  /** The span of the request that the current code handles. */
  readonly #request = new AsyncLocalStorage<Span>()
  /** The flushes whose notifications are not delivered yet, by `flushKey`. */
  readonly #flushes = new Map<string, Span>()

  /** Replaces the exporter. Resolves when the previous one has sent its spans. */
  async use(exporter: TraceExporter | undefined): Promise<void> {
    const previous = this.#exporter
    this.#exporter = exporter
    await previous?.close()
  }

  /** Calls `handle` in the context of a new span. Returns a function that ends it with the response's status. */
  traceRequest({ method, url, headers }: TracedRequest, handle: () => void): ((status: number) => void) | undefined {
    if (this.#exporter === undefined) {
      handle()
      return undefined
    }
    const [wholePath = ''] = url.split('?', 1)
    // A slice would keep the whole URL in memory, so the text is copied.
    const path = Buffer.from(wholePath.slice(0, maxPathLength)).toString()
    const span = this.#exporter.start(`${method} ${path}`, {
      kind: 'server',
      attributes: { 'http.request.method': method, 'url.path': path },
      parent: headers.traceparent?.toString(),
    })
    this.#request.run(span, handle)
    return (status) => {
      span.setAttributes({ 'http.response.status_code': status })
      span.end(status >= 500 ? `status ${status}` : undefined)
    }
  }

  /**
   * Starts the span in which alerts are routed and grouped. Unlike in Alertmanager, alerts that arrive together share
   * one span.
   */
  traceDispatch(alerts: number): Span | undefined {
    return this.#exporter?.start('dispatch.Dispatcher.routeAlert', {
      kind: 'internal',
      attributes: { 'alerting.alerts.count': alerts },
      parent: this.#request.getStore(),
    })
  }

  /**
   * Calls `notify` within the span of a flush.
   * @param notify resolves with whether the notification is delivered
   */
  traceFlush(notification: Notification, notify: () => Promise<boolean>): Promise<boolean> {
    const { groupKey, alerts, receiver } = notification
    const span = this.#exporter?.start('dispatch.AggregationGroup.flush', {
      kind: 'internal',
      attributes: {
        'alerting.aggregation_group.key': groupKey,
        'alerting.notify.receiver.name': receiver,
        'alerting.alerts.count': alerts.length,
      },
    })
    return span === undefined ? notify() : this.#notifyWithin(span, flushKey(notification), notify)
  }

  async #notifyWithin(span: Span, key: string, notify: () => Promise<boolean>): Promise<boolean> {
    this.#flushes.set(key, span)
    let isDelivered = false
    try {
      isDelivered = await notify()
      return isDelivered
    } finally {
      this.#flushes.delete(key)
      span.end(isDelivered ? undefined : 'notification failed')
    }
  }

  /**
   * Starts the span of a stage, as a part of the span of the flush. Returns a function that ends it with the number of
   * stopped alerts.
   */
  traceStage(stage: keyof typeof stageSpans, notification: Notification): ((stopped: number) => void) | undefined {
    const span = this.#exporter?.start(stageSpans[stage], {
      kind: 'internal',
      attributes: { 'alerting.group.key': notification.groupKey, 'alerting.alerts.count': notification.alerts.length },
      parent: this.#flushes.get(flushKey(notification)),
    })
    if (span === undefined) return undefined
    return (stopped) => {
      if (stage !== 'record' && stopped > 0) {
        const reason = stage === 'duplicate' ? stage : suppressionReasons[stage]
        span.setAttributes({ 'alerting.suppressed.reason': reason, 'alerting.alerts.muted.count': stopped })
      }
      span.end()
    }
  }

  /** Starts the span of an attempt to send a notification, as a part of the span of the flush. */
  traceAttempt({ notification, alerts }: Delivery, integration: string): AttemptTrace | undefined {
    const span = this.#exporter?.start('notify.Integration.Notify', {
      kind: 'client',
      attributes: { 'alerting.notify.integration.name': integration, 'alerting.alerts.count': alerts.length },
      parent: this.#flushes.get(flushKey(notification)),
    })
    if (span === undefined) return undefined
    return {
      headers: { traceparent: span.traceparent },
      end(result) {
        span.setAttributes({ 'alerting.notify.error.recoverable': !result.sent && result.retry })
        span.end(result.sent ? undefined : result.error)
      },
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.use(undefined)
  }
}

function flushKey({ groupKey, flush }: Notification): string {
  return `${flush} ${groupKey}`
}
