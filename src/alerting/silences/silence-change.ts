// A change that a client asks of the silence store, and the check that can refuse it.

import type { Attribution } from '../../model/events/event.ts'
import type { Silence } from '../../model/silence.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { SilenceDraft } from './silence-rules.ts'

/** A valid change that has not been made yet. */
export interface SilenceChange {
  /** Undefined if the change expires `previous`. */
  readonly draft: SilenceDraft | undefined
  /** Undefined for a new silence. */
  readonly previous: Silence | undefined
}

/** The reason why the store refused a change. The message is Alertmanager's, if Alertmanager has one for this case. */
export interface SilenceRefusal {
  readonly ok: false
  readonly code: 'not found' | 'invalid' | 'forbidden' | 'outdated' | 'storage' | 'stalled'
  readonly message: string
}

/** The id of the saved silence, or why it was not saved. */
export type SetResult = { readonly ok: true; readonly id: string } | SilenceRefusal

/** The silence as a write has left it. */
export interface Written {
  readonly ok: true
  readonly silence: Silence
  /** False if the silence already was as requested, so that nothing was written. */
  readonly isChanged: boolean
}

/** When and by whom a change is made. */
export interface WriteContext {
  readonly now: Instant
  readonly by: Attribution
}

/** Refuses a change, or says who makes it. No one else can change the silence between this check and the write. */
export type Admission = (change: SilenceChange) => Promise<SilenceRefusal | Attribution>
