// Alertmanager's metrics about the configuration (config/coordinator.go, app/metrics.go), and Tocsin's about its parts.

import type { EventOf, PartStatus } from '../../model/events/event.ts'
import type { MetricGroup } from '../../platform/telemetry/exposition.ts'
import { gauge } from '../../platform/telemetry/instruments.ts'

export function configMetrics(): MetricGroup {
  let current: EventOf<'config loaded'> | undefined
  let isLastReloadSuccessful = false
  const byPart = (holds: (part: PartStatus) => boolean) =>
    current?.parts?.map((part) => ({ labels: { part: part.name }, value: Number(holds(part)) })) ?? []
  const metrics = [
    gauge({
      name: 'alertmanager_config_hash',
      help: 'Hash of the currently loaded alertmanager configuration. Note that this is not a cryptographically strong hash.',
      read: () => current?.hash ?? 0,
    }),
    gauge({
      name: 'alertmanager_config_last_reload_successful',
      help: 'Whether the last configuration reload attempt was successful.',
      read: () => Number(isLastReloadSuccessful),
    }),
    gauge({
      name: 'alertmanager_config_last_reload_success_timestamp_seconds',
      help: 'Timestamp of the last successful configuration reload.',
      read: () => (current?.at ?? 0) / 1000,
    }),
    gauge({
      name: 'alertmanager_receivers',
      help: 'Number of configured receivers.',
      read: () => current?.receivers.length ?? 0,
    }),
    gauge({
      name: 'alertmanager_integrations',
      help: 'Number of configured integrations.',
      read: () => current?.integrations.length ?? 0,
    }),
    gauge({
      name: 'alertmanager_inhibition_rules',
      help: 'Number of configured inhibition rules.',
      read: () => current?.inhibitRules ?? 0,
    }),
    gauge({
      name: 'tocsin_config_part_refused',
      help: 'Whether the current version of a part of the configuration is invalid.',
      read: () => byPart(({ error }) => error !== undefined),
    }),
    gauge({
      name: 'tocsin_config_part_in_force',
      help: 'Whether the current or the last good version of a part of the configuration is in force.',
      read: () => byPart(({ inForce }) => inForce !== 'none'),
    }),
  ]
  return {
    metrics,
    counts: {
      'config loaded': (event) => {
        current = event
        if (!event.isPartial) isLastReloadSuccessful = true
      },
      'config refused': () => {
        isLastReloadSuccessful = false
      },
    },
  }
}
