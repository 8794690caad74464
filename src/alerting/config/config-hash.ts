// A hash of the configuration. Dashboards use it to check whether all instances have the same configuration.

import { createHash } from 'node:crypto'

/**
 * Returns the value of the metric alertmanager_config_hash: the first six bytes of the text's MD5 hash, as a
 * little-endian integer. Follows Alertmanager's config/coordinator.go.
 */
export function configHash(text: string): number {
  return createHash('md5').update(text).digest().readUIntLE(0, 6)
}
