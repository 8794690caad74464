// Groups the alerts of a window by other labels than their routes do.

import type { Classification } from '../../read-model/alert-classifier.ts'
import { Section } from './section.ts'

interface Regrouped {
  /** The JSON array of the values of the labels. */
  readonly id: string
  readonly section: Section
}

/**
 * Collects alerts in one section for each combination of the values of some labels. Without labels, there is one
 * section.
 */
export class Regrouping {
  readonly #names: readonly string[]
  readonly #byKey = new Map<string, Regrouped>()

  constructor(names: readonly string[]) {
    this.#names = names
  }

  get sections(): readonly Regrouped[] {
    return [...this.#byKey.values()]
  }

  add(alert: Classification, isAcknowledged: boolean): void {
    const key = this.#keyOf(alert)
    let found = this.#byKey.get(key)
    if (found === undefined) {
      const id = this.idOf(alert)
      found = { id, section: new Section(id) }
      this.#byKey.set(key, found)
    }
    found.section.add(alert, isAcknowledged)
  }

  /** Returns the id of the section to which an alert belongs. */
  idOf({ labels }: Classification): string {
    return JSON.stringify(this.#names.map((name) => labels.get(name)))
  }

  /** Avoids JSON where it can, which would take most of the time. */
  #keyOf(alert: Classification): string {
    if (this.#names.length > 1) return this.idOf(alert)
    const name = this.#names[0]
    if (name === undefined) return ''
    return name === 'alertname' ? alert.name : alert.labels.get(name)
  }
}
