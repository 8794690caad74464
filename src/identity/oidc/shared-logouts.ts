// The logouts, as the members of a cluster share them. A provider sends its logout to one member, and a session is valid at all of them.

import { eachDelimited } from '../../alertmanager-import/delimited-protobuf.ts'
import { bytesField, delimited } from '../../alertmanager-import/protobuf-writer.ts'
import type { SharedTable } from '../../cluster/cluster.ts'
import { type Logouts, logoutRow } from './logouts.ts'

/** A row has the hash of a scope and the time of the logout, which is also its version. It names no user. */
export function sharedLogouts(logouts: Logouts): SharedTable {
  return {
    kind: 'logouts',
    keys: () => logouts.rows.keys(),
    find(key) {
      const row = logouts.rows.get(key)
      if (row === undefined) return undefined
      const version = String(row.updatedAt)
      const bytes = delimited(Buffer.concat([bytesField(1, key), bytesField(2, version)]))
      return { key, version, bytes, expiresAt: row.expiresAt }
    },
    needs: (key, version, known) => Number(version) > Number(known ?? logouts.rows.get(key)?.updatedAt ?? 0),
    async merge(bytes) {
      const rows = Array.from(eachDelimited(bytes), (entry) => logoutRow(entry.text(1), Number(entry.text(2))))
      if (!rows.every(({ key, updatedAt }) => /^[0-9a-f]{64}$/.test(key) && Number.isFinite(updatedAt)))
        throw new Error('an invalid logout')
      return logouts.merge(rows)
    },
    subscribe: (listener) => logouts.subscribe(listener),
  }
}
