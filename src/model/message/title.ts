// Words the title of an outline, as one line of plain text. Groups with different labels have different titles. The
// functions are pure.
//
//   [ESCALATED] DiskFull on db-7 in eu-1: 1 new (critical), 2 still firing - team=storage

import { LabelSet } from '../labels/label-set.ts'
import { isInternal } from './annotation-texts.ts'
import type { Outline } from './outline.ts'
import { oneLine } from './shorten.ts'
import { nameAlerts } from './subject.ts'

/** A longer title fills the screen of a phone. */
const maxLength = 200

/** The group's further labels fill a title up to this length. */
const usualLength = 100

/** These labels may always take this much room. */
const minRoomForLabels = 30

type Titled = Pick<Outline, 'occasions' | 'subject' | 'counts' | 'groupRest' | 'groupLabels'>

/**
 * If the title is longer than `room` characters, its subject is shortened, and its counts stay. An id stands for what
 * is left out.
 */
export function titleOf({ occasions, subject, counts, groupRest, groupLabels }: Titled, room = maxLength): string {
  const start = tagsOf(occasions)
  const end = counts && `: ${counts}`
  const left = Math.min(room, maxLength) - start.length - end.length
  const whole = oneLine(subject, maxLength + 1)
  const forLabels = Math.min(
    left - whole.length,
    Math.max(minRoomForLabels, usualLength - start.length - whole.length - end.length),
  )
  const labels = groupRest.map((pair) => oneLine(pair, maxLength))
  const listed = (count: number): string => (count === 0 ? '' : ` - ${labels.slice(0, count).join(', ')}`)
  // `groupRest` lacks Grafana's internal labels, in which two groups may differ.
  const hasHidden = groupLabels.names.some(isInternal)
  if (!hasHidden && listed(labels.length).length <= forLabels) return start + whole + end + listed(labels.length)
  const id = !hasHidden && counts === '' && labels.length === 0 ? '' : ` (group ${groupLabels.fingerprint.slice(-6)})`
  let count = 0
  while (count < labels.length && listed(count + 1).length + id.length <= forLabels) count++
  return start + oneLine(whole, Math.max(20, left - id.length)) + end + listed(count) + id
}

/**
 * Returns a title that is the same outside square brackets in all messages of a group. Gmail begins a new thread with
 * each other subject.
 */
export function threadTitleOf(outline: Outline): string {
  const { occasions, changing, counts, groupLabels } = outline
  if (changing === undefined) return titleOf(outline)
  const ofGroup = nameAlerts([{ labels: groupLabels, annotations: LabelSet.empty }], groupLabels)
  const summary = [oneLine(changing, usualLength), counts].filter((text) => /^[^[\]]+$/.test(text)).join(': ')
  return `${tagsOf(occasions)}[${summary}] ${titleOf({ ...ofGroup, groupLabels, occasions: [], counts: '' })}`
}

function tagsOf(occasions: Outline['occasions']): string {
  return occasions.map(({ tag }) => (tag ? `[${tag}] ` : '')).join('')
}
