// Keeps a copy of a collection of objects up to date by list and watch:
// https://kubernetes.io/docs/reference/using-api/api-concepts/#efficient-detection-of-changes

import { type Duration, second } from '../../model/time/instant.ts'
import type { Clock, Timer } from '../../platform/event-loop/clock.ts'
import {
  hasStatus,
  type KubernetesApi,
  KubernetesError,
  type KubernetesObject,
  keyOf,
  type WatchEvent,
  watchSeconds,
} from './kubernetes-api.ts'

const maxBackoff: Duration = 30 * second

/** Notifications may be waiting for the first list. */
const maxFirstBackoff: Duration = 4 * second

/** A page is parsed in one event loop iteration. */
const pageSize = 50

export interface ReflectorOptions {
  readonly api: Pick<KubernetesApi, 'get' | 'watch'>
  readonly clock: Clock
  readonly path: string
  readonly labelSelector: string
  /** Called when `objects` or `problem` has changed, but not if only the status of an object has. */
  readonly onChange: () => void
}

interface Page {
  readonly metadata: { readonly resourceVersion: string; readonly continue?: string }
  readonly items: readonly KubernetesObject[]
}

export class Reflector implements Disposable {
  /** Resolves when the first list has succeeded or failed. */
  readonly started: Promise<void>
  readonly #options: ReflectorOptions
  #objects: Map<string, KubernetesObject> | undefined
  /** Where the next watch continues. */
  #version = ''
  #problem: string | undefined
  #failures = 0
  #timer: Timer | undefined
  #isClosed = false

  constructor(options: ReflectorOptions) {
    this.#options = options
    this.started = this.#listAndWatch()
  }

  /** The objects by `keyOf`. Undefined until they have been listed. */
  get objects(): ReadonlyMap<string, KubernetesObject> | undefined {
    return this.#objects
  }

  /** Why the objects may be outdated or missing. */
  get problem(): string | undefined {
    if (this.#problem !== undefined || this.#objects !== undefined) return this.#problem
    return `cannot watch ${this.#options.path}: the API server has not answered yet`
  }

  [Symbol.dispose](): void {
    this.#isClosed = true
    this.#timer?.cancel()
  }

  async #listAndWatch(): Promise<void> {
    const objects = new Map<string, KubernetesObject>()
    try {
      let next = ''
      do {
        const { metadata, items } = await this.#options.api.get<Page>(
          this.#url({ limit: String(pageSize), continue: next }),
        )
        for (const object of items) objects.set(keyOf(object), object)
        this.#version = metadata.resourceVersion
        next = metadata.continue ?? ''
      } while (next !== '')
    } catch (error) {
      return this.#failed(error)
    }
    this.#objects = objects
    this.#problem = undefined
    this.#options.onChange()
    void this.#watch()
  }

  async #watch(): Promise<void> {
    const query = {
      watch: 'true',
      allowWatchBookmarks: 'true',
      resourceVersion: this.#version,
      timeoutSeconds: String(watchSeconds),
    }
    try {
      for await (const event of this.#options.api.watch(this.#url(query))) this.#apply(event)
      this.#failures = 0
      // The pause matters if a proxy ends every watch at once.
      this.#after(second, () => this.#watch())
    } catch (error) {
      this.#failed(error)
    }
  }

  #apply({ type, object }: WatchEvent): void {
    if (type === 'ERROR') throw new KubernetesError(object.code, object.message)
    this.#failures = 0
    this.#version = object.metadata.resourceVersion ?? this.#version
    if (type === 'BOOKMARK') return
    const key = keyOf(object)
    const isSame = type === 'MODIFIED' && this.#objects?.get(key)?.metadata.generation === object.metadata.generation
    if (type === 'DELETED') this.#objects?.delete(key)
    else this.#objects?.set(key, object)
    if (!isSame) this.#options.onChange()
  }

  /** Lists again after any failure, because the server may have been restored from a backup. */
  #failed(error: unknown): void {
    const longest = this.#objects === undefined ? maxFirstBackoff : maxBackoff
    this.#after(Math.min(2 ** this.#failures++ * second, longest), () => this.#listAndWatch())
    // 410 Gone is routine: the server no longer has the changes since that version.
    if (hasStatus(error, 410)) return
    const hint = hasStatus(error, 404) ? '. Install the CustomResourceDefinition of the Prometheus Operator.' : ''
    this.#problem = `cannot watch ${this.#options.path}: ${(error as Error).message}${hint}`
    this.#options.onChange()
  }

  #after(delay: Duration, task: () => Promise<void>): void {
    const { clock } = this.#options
    if (!this.#isClosed) this.#timer = clock.at(clock.now() + delay, () => void task())
  }

  #url(query: Readonly<Record<string, string>>): string {
    const { path, labelSelector } = this.#options
    return `${path}?${new URLSearchParams({ ...query, labelSelector })}`
  }
}
