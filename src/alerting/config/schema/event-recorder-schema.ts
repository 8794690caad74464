// The schema of the `event_recorder` section of the configuration file.

import { checked, type Field, type Infer, member, optional } from '../../../platform/schema/field.ts'
import { listOrEmpty } from '../../../platform/schema/fields/collection-fields.ts'
import { boolean, integer } from '../../../platform/schema/fields/number-fields.ts'
import { object } from '../../../platform/schema/fields/object.ts'
import { duration, relativePath, text } from '../../../platform/schema/fields/text-fields.ts'
import { secretHttpUrl } from '../../../platform/schema/fields/url-fields.ts'
import { httpClient } from '../../../platform/schema/http-client/http-client.ts'
import { tlsConfig } from '../../../platform/schema/http-client/tls.ts'
import { secretMark } from '../../../platform/schema/secret.ts'

/** Alertmanager requires a name since 0.35. An output without one is as it was before. */
const name = member(
  checked(text, (value) =>
    /^[\w.-]{0,128}$/.test(value)
      ? undefined
      : ['this is not a valid name of an output', 'Use up to 128 letters, digits, hyphens, underscores and periods.'],
  ),
  'Identifies the output in metrics and logs. Named outputs receive events in the `events/v2` schema; unnamed outputs use the original schema.',
)

const fileOutput = object(
  'a file output',
  { name, path: member(relativePath, 'File to append events to, as one JSON object per line.', { always: true }) },
  {
    finish(value, report) {
      if (value.path === '') report('path', 'a file output needs a path', 'Add path.')
      return value
    },
  },
)

const webhookOutput = object(
  'a webhook output',
  {
    name,
    url: member(secretHttpUrl, 'URL to post events to.', { always: true }),
    http_config: member(optional(httpClient), 'HTTP client settings.'),
    timeout: member(duration, 'Request timeout. Defaults to 10s.'),
    workers: member(integer(), 'Number of concurrent requests. Defaults to 4.'),
    max_retries: member(integer(), 'Number of attempts for each event. Defaults to 3.'),
    retry_backoff: member(duration, 'Delay before the first retry. Defaults to 500ms.'),
    batch: member(boolean, 'Send several events in one request, as a JSON array.'),
    batch_max_events: member(integer(), 'Maximum number of events in a batch. Defaults to 100.'),
    batch_max_bytes: member(integer(), 'Approximate maximum size of a batch in bytes. Defaults to 1 MiB.'),
    batch_flush_interval: member(duration, 'Maximum delay before an incomplete batch is sent. Defaults to 100ms.'),
  },
  {
    finish(value, report) {
      if (value.url === undefined) report('url', 'a webhook output needs a url', 'Add url.')
      else if (value.url.reveal() === secretMark) report('url', `${secretMark} is a placeholder`, 'Use the actual URL.')
      if (value.batchMaxEvents < 0) report('batch_max_events', 'batch_max_events cannot be negative', 'Use 1 or more.')
      if (value.batchMaxBytes < 0) report('batch_max_bytes', 'batch_max_bytes cannot be negative', 'Use 1 or more.')
      const batchOptions = value.batchMaxEvents !== 0 || value.batchMaxBytes !== 0 || value.batchFlushInterval !== 0
      if (!value.batch && batchOptions)
        report(undefined, 'the batch_ options need batch: true', 'Add batch: true, or remove them.')
      return value
    },
  },
)

const acknowledgements: readonly string[] = ['', 'none', 'leader', 'all']
const compressions: readonly string[] = ['', 'none', 'gzip', 'snappy', 'lz4', 'zstd']
const formats: readonly string[] = ['json', 'protobuf']

const kafkaOutput = object(
  'a Kafka output',
  {
    name,
    brokers: member(listOrEmpty(text), 'Initial brokers, as `host:port`.', { always: true }),
    topic: member(text, 'The topic to send events to.', { always: true }),
    client_id: member(text, 'The client name sent to the brokers. Defaults to `alertmanager`.'),
    format: member(text, 'Format of the events: `json` or `protobuf`. Defaults to `json`.'),
    acks: member(text, 'Required acknowledgements: `none`, `leader` or `all`. Defaults to `leader`.'),
    compression: member(text, 'Compression: `none`, `gzip`, `snappy`, `lz4` or `zstd`.'),
    buffer_size: member(integer(), 'Maximum number of queued events. Defaults to 1024.'),
    tls_config: member(optional(tlsConfig), 'TLS settings for broker connections.'),
  },
  {
    finish(value, report) {
      if (value.brokers.length === 0)
        report('brokers', 'a Kafka output needs a broker', 'Add brokers, such as [localhost:9092].')
      if (value.brokers.includes('')) report('brokers', 'a broker cannot be empty', 'Remove it, or write host:port.')
      if (value.topic === '') report('topic', 'a Kafka output needs a topic', 'Add topic.')
      const format = value.format === '' ? 'json' : value.format
      for (const [key, chosen, known] of [
        ['acks', value.acks, acknowledgements],
        ['compression', value.compression, compressions],
        ['format', format, formats],
      ] as const) {
        if (!known.includes(chosen))
          report(key, `"${chosen}" is not supported`, `Use one of: ${known.filter((name) => name !== '').join(', ')}.`)
      }
      return { ...value, format }
    },
  },
)

const stdoutOutput = object('a stdout output', { name })

/** A list of outputs of one kind, whose names differ. */
function outputs<T extends { readonly name: string }>(output: Field<T>): Field<readonly T[]> {
  return checked(listOrEmpty(output), (list) => {
    const names = list.map((each) => each.name)
    const repeated = names.find((each, index) => each !== '' && names.indexOf(each) < index)
    return repeated === undefined ? undefined : [`two outputs have the name "${repeated}"`, 'Rename one of them.']
  })
}

/** The schema of the section. Follows Alertmanager's eventrecorder/config.go. */
export const eventRecorderConfig = object('event_recorder', {
  file_outputs: member(outputs(fileOutput), 'Outputs to files.'),
  webhook_outputs: member(outputs(webhookOutput), 'Outputs to webhooks.'),
  kafka_outputs: member(outputs(kafkaOutput), 'Outputs to Kafka topics.'),
  stdout_outputs: member(outputs(stdoutOutput), 'Outputs to standard output.'),
})

export type EventRecorderConfig = Infer<typeof eventRecorderConfig>

export type KafkaOutputConfig = Infer<typeof kafkaOutput>

export type WebhookOutputConfig = Infer<typeof webhookOutput>
