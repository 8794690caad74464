import { expect, test } from 'vitest'
import { deliveredAlert, deliveryOf } from '../../../test/support/delivery.ts'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { TickBatcher } from '../../platform/event-loop/tick-batcher.ts'
import type { Span, SpanOptions, TraceExporter } from './span.ts'
import { Tracing } from './tracing.ts'

/** Records spans as lines of text: what began, what happened in it, and how it ended. */
function recordingExporter(): TraceExporter & { readonly lines: string[] } {
  const lines: string[] = []
  return {
    lines,
    start(name: string, { parent }: SpanOptions): Span {
      const within = typeof parent === 'object' ? parent.traceparent : parent
      lines.push(within === undefined ? `+ ${name}` : `+ ${name} in ${within}`)
      return {
        traceparent: name,
        setAttributes(attributes) {
          if (name.includes('Stage')) lines.push(JSON.stringify(attributes))
        },
        end: (error) => void lines.push(`- ${name}${error === undefined ? '' : ` (${error})`}`),
      }
    },
    close: async () => void lines.push('closed'),
  }
}

const delivery = deliveryOf([deliveredAlert({ alertname: 'Disk' })])
const { notification } = delivery

test('a flush contains its attempts and what was suppressed', async () => {
  const tracing = new Tracing()
  const exporter = recordingExporter()
  await tracing.use(exporter)
  await tracing.traceFlush(notification, async () => {
    tracing.traceStage('muted', notification)?.(1)
    const attempt = tracing.traceAttempt(delivery, 'webhook')
    expect(attempt?.headers).toEqual({ traceparent: 'notify.Integration.Notify' })
    attempt?.end({ sent: false, retry: true, reason: 'other', error: 'no connection' })
    return false
  })
  expect(exporter.lines).toEqual([
    '+ dispatch.AggregationGroup.flush',
    '+ notify.TimeMuteStage.Exec in dispatch.AggregationGroup.flush',
    '{"alerting.suppressed.reason":"mute_time_interval","alerting.alerts.muted.count":1}',
    '- notify.TimeMuteStage.Exec',
    '+ notify.Integration.Notify in dispatch.AggregationGroup.flush',
    '- notify.Integration.Notify (no connection)',
    '- dispatch.AggregationGroup.flush (notification failed)',
  ])
})

test('routing belongs to its own request, even if it has waited for a later turn', async () => {
  const tracing = new Tracing()
  const exporter = recordingExporter()
  await tracing.use(exporter)
  const post = (url: string, handle: () => void): void =>
    tracing.traceRequest({ method: 'POST', url, headers: {} }, handle)?.(503)
  const clock = new ManualClock()
  const batcher = new TickBatcher(clock)
  let routed: unknown
  post('/a?b=c', () => void batcher.run(async () => clock.suspend(1000)))
  post('/b', () => {
    routed = batcher.run(async () => tracing.traceDispatch(2))
  })
  await routed
  expect(exporter.lines).toEqual([
    '+ POST /a',
    '- POST /a (status 503)',
    '+ POST /b',
    '- POST /b (status 503)',
    '+ dispatch.Dispatcher.routeAlert in POST /b',
  ])
})

test('an enormous path is shortened', async () => {
  const tracing = new Tracing()
  const exporter = recordingExporter()
  await tracing.use(exporter)
  tracing.traceRequest({ method: 'GET', url: '/'.repeat(1_000_000), headers: {} }, () => {})
  expect(exporter.lines).toEqual([`+ GET ${'/'.repeat(512)}`])
})

test('without an exporter, everything runs and nothing is traced', async () => {
  const tracing = new Tracing()
  const exporter = recordingExporter()
  await tracing.use(exporter)
  await tracing.use(undefined)
  let isHandled = false
  const end = tracing.traceRequest({ method: 'GET', url: '/', headers: {} }, () => {
    isHandled = true
  })
  expect([isHandled, end, tracing.traceAttempt(delivery, 'webhook')]).toEqual([true, undefined, undefined])
  expect(await tracing.traceFlush(notification, async () => true)).toBe(true)
  expect([tracing.traceDispatch(1), tracing.traceStage('muted', notification)]).toEqual([undefined, undefined])
  expect(exporter.lines).toEqual(['closed'])
})
