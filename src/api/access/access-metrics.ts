// The metrics about the section `tocsin` of the web configuration. They have no series until something is counted.

import type { MetricGroup } from '../../platform/telemetry/exposition.ts'
import { Counter } from '../../platform/telemetry/instruments.ts'

/** Counts refused requests, and failures of identity providers. */
export function accessMetrics(): MetricGroup {
  const denied = new Counter({
    name: 'tocsin_access_denied_total',
    help: 'The total number of requests that were refused because of their credentials, their role or their rate.',
    labels: ['reason'],
  })
  const failures = new Counter({
    name: 'tocsin_identity_provider_failures_total',
    help: 'The total number of failed requests to the OpenID provider or to Kubernetes.',
    labels: ['source'],
  })
  return {
    metrics: [denied, failures],
    counts: {
      'access denied': ({ reason }) => denied.add(1, reason),
      'identity provider failed': ({ source }) => failures.add(1, source),
    },
  }
}
