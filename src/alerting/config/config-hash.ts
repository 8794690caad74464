// A hash of the configuration. Dashboards use it to check whether all instances have the same configuration.

import { hash } from 'node:crypto'

/**
 * Returns the value of the metric alertmanager_config_hash: the first six bytes of the text's MD5 hash, as a
 * little-endian integer. Follows Alertmanager's config/coordinator.go.
 */
export function configHash(text: string): number {
  return hash('md5', text, 'buffer').readUIntLE(0, 6)
}
