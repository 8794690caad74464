// Reads the Secrets and ConfigMaps to which a resource refers. They are requested by name and not watched, so Tocsin
// needs no permission to list secrets, and never receives those that no resource names.

import type { Resolved } from './convert/convert-resource.ts'
import type { Reference } from './convert/converter.ts'
import { hasStatus, type KubernetesApi, type KubernetesObject } from './kubernetes-api.ts'

/** The name becomes a part of a URL, where `../` would lead to another namespace. */
const validName = /^[a-z\d][a-z\d.-]{0,252}$/

/**
 * Returns a function that reads references in one namespace, and requests each object once. It rejects if the server is
 * unavailable.
 */
export function referenceReader(
  api: Pick<KubernetesApi, 'get'>,
  namespace: string,
): (reference: Reference) => Promise<Resolved> {
  const requests = new Map<string, Promise<KubernetesObject>>()
  return async ({ kind, name, key }) => {
    if (!validName.test(name)) return { problem: `this is not the name of a ${kind}` }
    const path = `/api/v1/namespaces/${namespace}/${kind.toLowerCase()}s/${name}`
    const request = requests.getOrInsertComputed(path, () => api.get<KubernetesObject>(path))
    try {
      const value = (await request).data?.[key]
      if (typeof value !== 'string') return { problem: `the ${kind} "${name}" has no key "${key}"` }
      return { value: kind === 'Secret' ? Buffer.from(value, 'base64').toString() : value }
    } catch (error) {
      if (hasStatus(error, 404)) return { problem: `there is no ${kind} "${name}"` }
      if (hasStatus(error, 403)) return { problem: `Tocsin has no permission to get the ${kind} "${name}"` }
      throw error
    }
  }
}
