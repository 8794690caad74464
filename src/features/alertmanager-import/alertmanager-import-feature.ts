// The import of what an Alertmanager has left in the data directory.

import type { Contribution } from '../feature.ts'
import { type ImportOptions, importSnapshots } from './import-snapshots.ts'

interface Needs extends Omit<ImportOptions, 'directory'> {
  readonly options: { readonly storagePath: string }
}

/** The import is complete before the server joins its cluster, whose instances thus receive what was imported. */
export async function alertmanagerImportFeature(needs: Needs): Promise<Contribution> {
  return { hasImported: await importSnapshots({ ...needs, directory: needs.options.storagePath }) }
}
