// Alertmanager's metrics about the event recorder (eventrecorder/metrics.go).

import type { EventBus } from '../../../events/event-bus.ts'
import type { MetricGroup } from '../exposition.ts'
import { Counter, gauge } from '../instruments.ts'

/** @param source undefined when the event recorder is disabled; there are no metrics then, as in Alertmanager */
export function eventRecorderMetrics(
  bus: EventBus,
  source: (() => { readonly waiting: number }) | undefined,
): MetricGroup {
  if (source === undefined) return { metrics: [], unsubscribe: [] }
  const recorded = new Counter({
    name: 'alertmanager_events_recorded_total',
    help: 'The total number of events recorded by the event recorder.',
    labels: ['event_type', 'output', 'result'],
  })
  const bytesWritten = new Counter({
    name: 'alertmanager_event_recorder_bytes_written_total',
    help: 'The total number of bytes written to the event recorder.',
    labels: ['event_type', 'output'],
  })
  const dropped = new Counter({
    name: 'alertmanager_events_dropped_total',
    help: 'The total number of events dropped due to a full queue.',
    labels: ['event_type'],
  })
  const droppedByOutput = new Counter({
    name: 'alertmanager_event_output_drops_total',
    help: 'The total number of events dropped by an output due to a full local buffer.',
    labels: ['output'],
  })
  const kafkaErrors = new Counter({
    name: 'alertmanager_event_kafka_produce_errors_total',
    help: 'The total number of Kafka produce attempts that failed.',
    labels: ['output', 'error_type'],
  })
  const queueLength = gauge({
    name: 'alertmanager_event_recorder_queue_length',
    help: 'Current number of events waiting in the event recorder write queue.',
    read: () => source().waiting,
  })
  return {
    metrics: [recorded, bytesWritten, dropped, droppedByOutput, kafkaErrors, queueLength],
    unsubscribe: [
      bus.on('event output failed', ({ output, kafkaErrorType }) => {
        if (kafkaErrorType !== undefined) kafkaErrors.add(1, output, kafkaErrorType)
      }),
      bus.on('event recorded', ({ eventType, output, bytes }) => {
        recorded.add(1, eventType, output, bytes === undefined ? 'error' : 'success')
        if (bytes !== undefined) bytesWritten.add(bytes, eventType, output)
      }),
      bus.on('event dropped', ({ eventType, output }) => {
        if (output === undefined) dropped.add(1, eventType)
        else droppedByOutput.add(1, output)
      }),
    ],
  }
}
