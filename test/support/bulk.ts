// `npm test` runs a sample of the tests in virtual time, and leaves the bulk to `npm run test:all`.

/** The options of a test or a suite that only `npm run test:all` runs. */
export const bulk = { tags: ['bulk'] }

/** The options of one of many tests, of which `npm test` runs a sample. */
export function bulkIf(isBulk: boolean): { tags: string[] } {
  return isBulk ? bulk : { tags: [] }
}
