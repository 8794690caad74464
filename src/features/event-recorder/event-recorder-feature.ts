// Alertmanager's event recorder, with its metrics (eventrecorder/metrics.go). The rest of this folder is loaded only if
// it is enabled.

import { Counter, gauge } from '../../platform/telemetry/instruments.ts'
import type { Contribution, Services } from '../feature.ts'
import type { StartEventRecorderOptions } from './start-event-recorder.ts'

interface Needs extends StartEventRecorderOptions, Pick<Services, 'logger'> {
  readonly options: { readonly features: { readonly eventRecorder: boolean } }
}

export async function eventRecorderFeature(needs: Needs): Promise<Contribution> {
  const { logger, options } = needs
  if (!options.features.eventRecorder) return {}
  const recorder = (await import('./start-event-recorder.ts')).startEventRecorder(needs)
  const failures = logger.throttled()
  const drops = logger.throttled()
  return {
    ...recorderMetrics(recorder),
    logLines: {
      'event output failed': ({ output, error }) =>
        failures.error('Events could not be recorded', { output, err: error }),
      'event dropped': ({ output }) => drops.warn('Event not recorded, because too many are waiting', { output }),
    },
    dispose: () => recorder[Symbol.asyncDispose](),
  }
}

function recorderMetrics(recorder: { readonly waiting: number }): Pick<Contribution, 'metrics' | 'counts'> {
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
    read: () => recorder.waiting,
  })
  return {
    metrics: [recorded, bytesWritten, dropped, droppedByOutput, kafkaErrors, queueLength],
    counts: {
      'event output failed': ({ output, kafkaErrorType }) => {
        if (kafkaErrorType !== undefined) kafkaErrors.add(1, output, kafkaErrorType)
      },
      'event recorded': ({ eventType, output, bytes }) => {
        recorded.add(1, eventType, output, bytes === undefined ? 'error' : 'success')
        if (bytes !== undefined) bytesWritten.add(bytes, eventType, output)
      },
      'event dropped': ({ eventType, output }) => {
        if (output === undefined) dropped.add(1, eventType)
        else droppedByOutput.add(1, output)
      },
    },
  }
}
