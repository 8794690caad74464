// Watches the AlertmanagerConfig resources that the namespaces and label selectors of the flags select.

import { type KubernetesObject, resourcesPath } from './kubernetes-api.ts'
import { Reflector, type ReflectorOptions } from './reflector.ts'

/** Empty values select everything. */
export interface Selection {
  readonly namespaces: readonly string[]
  readonly namespaceSelector: string
  readonly selector: string
}

export class SelectedResources implements Disposable {
  /** By namespace; '' stands for all. */
  readonly #resources: ReadonlyMap<string, Reflector>
  readonly #namespaces: Reflector | undefined

  constructor(
    { namespaces, namespaceSelector, selector }: Selection,
    options: Pick<ReflectorOptions, 'api' | 'clock' | 'onChange'>,
  ) {
    const watch = (path: string, labelSelector: string) => new Reflector({ ...options, path, labelSelector })
    const watched = namespaces.length === 0 ? [''] : [...new Set(namespaces)]
    this.#resources = new Map(watched.map((namespace) => [namespace, watch(resourcesPath(namespace), selector)]))
    this.#namespaces = namespaceSelector === '' ? undefined : watch('/api/v1/namespaces', namespaceSelector)
  }

  /** Resolves when each first list has succeeded or failed. */
  async started(): Promise<void> {
    await Promise.all(this.#reflectors.map(({ started }) => started))
  }

  /** Returns the current resources, and a function that says whether those of a namespace have yet to be listed. */
  snapshot(): { readonly resources: readonly KubernetesObject[]; readonly isPending: (namespace: string) => boolean } {
    const namespaces = this.#namespaces
    const awaitsNamespaces = namespaces !== undefined && namespaces.objects === undefined
    const pending = [...this.#resources].filter(([, { objects }]) => awaitsNamespaces || objects === undefined)
    return {
      resources: [...this.#resources.values()]
        .flatMap(({ objects }) => [...(objects?.values() ?? [])])
        .filter(({ metadata }) => namespaces === undefined || namespaces.objects?.has(metadata.namespace ?? '')),
      isPending: (namespace) => pending.some(([watched]) => watched === '' || watched === namespace),
    }
  }

  /** Whether each first list has succeeded. */
  get isListed(): boolean {
    return this.#reflectors.every(({ objects }) => objects !== undefined)
  }

  /** Why the resources may be outdated. */
  get problem(): string | undefined {
    return this.#reflectors.find(({ problem }) => problem !== undefined)?.problem
  }

  [Symbol.dispose](): void {
    for (const reflector of this.#reflectors) reflector[Symbol.dispose]()
  }

  get #reflectors(): readonly Reflector[] {
    return [...this.#resources.values(), ...(this.#namespaces === undefined ? [] : [this.#namespaces])]
  }
}
