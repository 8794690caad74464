// The events about what people do with alerts and receivers: acknowledgements, escalations, overrides, dead letters and
// tests.

import type { Acknowledgement } from '../acknowledgement.ts'
import type { IntegrationRef } from '../integration-name.ts'
import type { Fingerprint } from '../labels/fingerprint.ts'
import type { Override } from '../rota.ts'
import type { Instant } from '../time/instant.ts'

/** `author` is the authenticated user who has asked for it at this instance. */
export type InterventionEvent = { readonly author?: string | undefined } & (
  | {
      readonly type: 'alert acknowledged'
      readonly fingerprint: Fingerprint
      readonly acknowledgement: Acknowledgement
    }
  /**
   * Emitted when an acknowledgement is removed, or a flush finds its alert resolved, but not when it reaches its own
   * end. If a person has removed it, `author` is set, and empty if their name is not known.
   */
  | {
      readonly type: 'acknowledgement ended'
      readonly fingerprint: Fingerprint
      readonly acknowledgement: Acknowledgement
    }
  /** Emitted when this instance finds that alerts have waited long enough for a step. Their notification follows. */
  | {
      readonly type: 'alerts escalated'
      readonly groupKey: string
      readonly from: string
      readonly receiver: string
      readonly alerts: number
    }
  /** Emitted for each step that alerts were waiting for when they became suppressed or acknowledged. */
  | {
      readonly type: 'escalation stopped'
      /** The key of the step's notifications. */
      readonly groupKey: string
      readonly receiver: string
      readonly dueAt: Instant
      readonly reason: string
      readonly alerts: readonly { readonly fingerprint: Fingerprint; readonly by: readonly string[] }[]
    }
  /**
   * Emitted for each step that a person has asked for. Without a login, `author` is the name that the client has given.
   */
  | {
      readonly type: 'escalation requested'
      readonly author: string
      readonly comment?: string
      readonly from: string
      readonly receiver: string
      readonly fingerprints: readonly Fingerprint[]
    }
  /** Emitted when the next step of any alert has changed, at any instance of the cluster. */
  | { readonly type: 'escalations changed' }
  /** Emitted at every instance of the cluster. `author` has removed the override. */
  | { readonly type: 'override changed'; readonly change: 'created' | 'removed'; readonly override: Override }
  /** Emitted when another member of a rota is on call: by the clock, an override or a reload. */
  | { readonly type: 'shift began'; readonly rota: string; readonly receiver: string }
  /** Emitted when a reload has put `receiver` on call in the middle of the shift of `previous`. */
  | { readonly type: 'shift reassigned'; readonly rota: string; readonly receiver: string; readonly previous: string }
  /**
   * Emitted when a new configuration has changed who was on call in the past. `rotation` is the YAML of one that would
   * make the same change from the next handover on.
   */
  | { readonly type: 'rota edited'; readonly rota: string; readonly rotation: string | undefined }
  /** Emitted when any instance of the cluster has added, replaced or removed a dead letter. */
  | { readonly type: 'dead letters changed' }
  /** Emitted when this instance has made a dead letter for a group and an integration that had none. */
  | {
      readonly type: 'dead letter kept'
      readonly integration: IntegrationRef
      readonly groupKey: string
      readonly error: string
    }
  /** Emitted when a refused notification is not kept, because there are too many dead letters. */
  | { readonly type: 'dead letter dropped' }
  | {
      readonly type: 'dead letter handled'
      /** For `resent`, the result follows as `notification sent` or `notification failed`. */
      readonly action: 'resent' | 'discarded'
      readonly integration: IntegrationRef
      readonly groupKey: string
      readonly fingerprints: readonly Fingerprint[]
    }
  /** Emitted for each integration of a tested receiver. */
  | { readonly type: 'receiver tested'; readonly integration: IntegrationRef; readonly error: string | undefined }
)
