// Requests about one silence. For an unknown id, the API v2 responds with a status and no advice.

import type { WireSilence } from '../../api/v2/schema.ts'
import { CommandLineError } from '../../platform/command-line/command-line.ts'
import { type ApiClient, ApiError } from './client/api-client.ts'

/**
 * Calls `request` with the path of the silence. Throws a CommandLineError that says where to find ids, if the server
 * does not know this one.
 */
export async function silenceById<T>(id: string, request: (path: string) => Promise<T>): Promise<T> {
  try {
    return await request(`api/v2/silence/${encodeURIComponent(id)}`)
  } catch (error) {
    if (!(error instanceof ApiError) || ![404, 422].includes(error.status)) throw error
    throw new CommandLineError(
      `found no silence with the id "${id}": copy a whole id from \`silence query\` (${error.message})`,
    )
  }
}

/** Returns the id of the running silence that continues this one. Undefined if there is none, or no way to know. */
export async function findSuccessor(api: ApiClient, id: string): Promise<string | undefined> {
  const path = `api/tocsin/v1/silence/${encodeURIComponent(id)}/latest`
  const latest = await api.get<WireSilence>(path, { key: 'status' }).catch((error: unknown) => {
    if (!(error instanceof CommandLineError)) throw error
  })
  return latest && latest.id !== id && latest.status.state !== 'expired' ? latest.id : undefined
}
