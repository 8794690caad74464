// Remembers which silence continues which: after an edit that has replaced it, and after an expired one was saved
// again. The links are records, because Alertmanager's API and gossip have no place for them, and an annotation would
// be lost with an edit at an Alertmanager.

import * as v from 'valibot'
import type { Instant } from '../../model/time/instant.ts'
import type { RecordCollection, RecordWrite } from '../../platform/records/record-collection.ts'
import type { RecordStore } from '../../platform/records/record-store.ts'
import { decoderOf } from '../../platform/records/stored-fields.ts'

export class SilenceSuccessors {
  /** By the ids of the expired silences. */
  readonly #records: RecordCollection<string>

  constructor(records: RecordStore) {
    this.#records = records.collection({ name: 'silence-successors', decode: decoderOf(v.string()) })
  }

  link(id: string, successor: string, expiresAt: Instant): RecordWrite {
    return this.#records.set(id, successor, { expiresAt })
  }

  /** Returns an id, and then those of the silences that have continued it, in order. They may have been deleted. */
  chainFrom(id: string): readonly string[] {
    const chain = new Set([id])
    // The loop also visits the ids that it adds.
    for (const each of chain) chain.add(this.#records.get(each) ?? each)
    return [...chain]
  }
}
