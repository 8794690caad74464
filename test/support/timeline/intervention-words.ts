// Actions for timelines with acknowledgements and dead letters.

import { deadLetterId } from '../../../src/features/dead-letters/dead-letter.ts'
import { LabelSet } from '../../../src/model/labels/label-set.ts'
import { timeline } from './timeline.ts'
import type { Action } from './timeline-case.ts'
import { alert, post } from './timeline-words.ts'

const root = '/api/tocsin/v1'

export const fingerprintOf = (alertname: string): string => LabelSet.fromRecord({ alertname }).fingerprint

/** Posts alerts that fire until they are resolved. */
export const fire = (...names: readonly string[]): Action =>
  post(...names.map((name) => alert(name, { startsAt: 'now', endsAt: '+60d' })))

/** Acknowledges the alerts whose names are separated by spaces. */
export function ack(names: string, fields: object = {}): Action {
  const body = { fingerprints: names.split(' ').map(fingerprintOf), createdBy: 'ada', ...fields }
  return { call: { method: 'POST', path: `${root}/acknowledgements`, body } }
}

export function escalateNow(name: string, fields: object = {}): Action {
  const body = { fingerprints: [fingerprintOf(name)], createdBy: 'on-call', ...fields }
  return { call: { method: 'POST', path: `${root}/escalations`, body } }
}

export function unack(name: string): Action {
  return { call: { method: 'DELETE', path: `${root}/acknowledgements?fingerprint=${fingerprintOf(name)}` } }
}

/** The id of the dead letter of the root route's only group. */
export const letterId = deadLetterId('{}:{}', { receiver: 'a', name: 'webhook', index: 0 })

export const resend: Action = { call: { method: 'POST', path: `${root}/dead-letters/resend`, body: { id: letterId } } }
export const discard: Action = { call: { method: 'DELETE', path: `${root}/dead-letters?id=${letterId}` } }

/** The actions of a timeline by their times. */
export type Steps = Readonly<Record<string, Action | readonly Action[]>>

export function timelineOf(config: string, steps: Steps): ReturnType<typeof timeline> {
  let result = timeline(config)
  for (const [when, actions] of Object.entries(steps)) result = result.at(when, ...[actions].flat())
  return result
}
