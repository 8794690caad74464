// Computes an ID for a group of alerts. Some services need such an ID to update or resolve an earlier notification.

import { hash } from 'node:crypto'

/** Returns the SHA-256 of the group key in hexadecimal, like Key.Hash in Alertmanager's notify/util.go. */
export function groupHash(groupKey: string): string {
  return hash('sha256', groupKey)
}
