// The storage of a simulated server, which never restarts and therefore never reads what it has written.

import type { Storage } from '../../platform/storage/storage.ts'

/** Accepts all writes, and keeps nothing. */
export const discardingStorage: Storage = {
  problem: undefined,
  quarantinedFiles: () => [],
  table: () => ({
    all: () => [],
    each: () => [],
    put: async () => {},
    remove: async () => {},
    async commit({ collect, written }) {
      await undefined // `collect` must not be called synchronously.
      collect()
      written()
    },
  }),
  [Symbol.asyncDispose]: async () => {},
}
