// The schema of the `tracing` section.

import { type Infer, member, optional } from '../../../platform/schema/field.ts'
import { boolean, number } from '../../../platform/schema/fields/number-fields.ts'
import { object } from '../../../platform/schema/fields/object.ts'
import { choice, duration, text } from '../../../platform/schema/fields/text-fields.ts'
import { uncheckedHeaders } from '../../../platform/schema/http-client/http-headers.ts'
import { workingDirectoryTlsConfig } from '../../../platform/schema/http-client/tls.ts'

/** The schema of the section. Follows Alertmanager's tracing/config.go. */
export const tracingConfig = object(
  'tracing',
  {
    client_type: member(choice(['http', 'grpc'], { what: 'client type' }), 'Protocol for sending traces.', {
      initial: 'grpc',
    }),
    endpoint: member(text, 'Collector, as `host:port`.'),
    sampling_fraction: member(number, 'Fraction of traces to send, from 0 to 1. Defaults to `0`.'),
    insecure: member(boolean, 'Connect without TLS.'),
    tls_config: member(optional(workingDirectoryTlsConfig), 'TLS settings for the connection.'),
    headers: member(optional(uncheckedHeaders), 'Headers to add to each request.'),
    compression: member(text, 'Compression: `gzip`, or none by default.'),
    timeout: member(duration, 'Request timeout. Defaults to 10s.'),
  },
  {
    finish(value, report) {
      if (value.endpoint === '')
        report('endpoint', 'tracing needs an endpoint', 'Add endpoint, such as localhost:4317.')
      if (value.compression !== '' && value.compression !== 'gzip') {
        report('compression', `"${value.compression}" is not supported as compression`, 'Use gzip, or remove the key.')
      }
      return value
    },
  },
)

export type TracingConfig = Infer<typeof tracingConfig>
