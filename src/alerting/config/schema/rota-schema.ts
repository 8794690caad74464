// The schema of a receiver's `rota`.

import { Location } from '../../../formats/go/time/location.ts'
import { membersOf, type Rota, type Rotation } from '../../../model/rota.ts'
import { type Duration, day, second } from '../../../model/time/instant.ts'
import { parseLocalTime } from '../../../model/time/zoned-time.ts'
import { member } from '../../../platform/schema/field.ts'
import { listOrEmpty } from '../../../platform/schema/fields/collection-fields.ts'
import { listOfEntries } from '../../../platform/schema/fields/list-of-entries.ts'
import { type Decoded, object } from '../../../platform/schema/fields/object.ts'
import { duration, text } from '../../../platform/schema/fields/text-fields.ts'
import { location } from './time-interval-schema.ts'

/** Finding who is on call takes time for each rotation and each member. */
const maxEntries = 100
const maxNotices = 10

const rotationMembers = {
  from: member(text, "When the first member's turn begins, in the rota's `location`, such as `2027-01-04 09:00`."),
  every: member(duration, 'How long each shift lasts in local clock time, such as `7d` or `12h`.'),
  receivers: member(
    listOrEmpty(text),
    'The members, in the order they take turns. A name may appear more than once. Once the rotation has ended, their receivers may be deleted.',
    { flow: true },
  ),
}

const rotation = object('a rotation', rotationMembers, {
  finish(value, report) {
    if (parseLocalTime(value.from, Location.utc) === undefined)
      report('from', 'a rotation needs the time at which it begins', "Use a date and time, such as '2027-01-04 09:00'.")
    if (value.every < second || value.every > 365 * day)
      report('every', 'the length of a shift must be from 1s to 1y', 'Set every, such as 7d.')
    if (value.receivers.length === 0 || value.receivers.length > maxEntries || value.receivers.includes(''))
      report('receivers', `a rotation needs 1 to ${maxEntries} names`, 'List the receivers that take turns.')
    return value
  },
})

/** The notification log must still know a reminder when its shift begins, or a reload would send it again. */
const maxLead: Duration = 4 * day

const noticeMembers = {
  receiver: member(text, "Who is notified, such as the team's chat. Defaults to the member whose shift it is."),
  before: member(
    duration,
    'How long before the shift, up to `4d` and less than --data.retention. By default, the notice is sent when the shift begins.',
  ),
}

/** An entry of a rota's `notices`. `receiver` is '' for the member whose shift it is. */
export type ShiftSubscription = Decoded<typeof noticeMembers>

const notice = object('a notice of a rota', noticeMembers, {
  finish(value, report) {
    if (value.before > maxLead)
      report(
        'before',
        'a notice can be at most 4d before its shift',
        'To plan further ahead, subscribe to the calendar.',
      )
    return value
  },
})

const rotaMembers = {
  location: member(
    location,
    'Time zone for the rotations, such as `Europe/Berlin`. Required if `global.time_zone` is not UTC. Defaults to UTC.',
  ),
  rotations: member(
    listOfEntries(rotation),
    'Who takes turns. The latest rotation that has begun applies, so add one when someone joins or leaves.',
  ),
  next_in: member(
    text,
    'The name of another rota, used instead of `rotations`. This rota pages the next member of that rota who is not on call there.',
  ),
  notices: member(
    listOfEntries(notice),
    'Who is notified when a shift begins, including a shift that results from an override.',
  ),
}

export type DecodedRota = Decoded<typeof rotaMembers>

export const rotaField = object('a rota', rotaMembers, {
  finish(value, report, context) {
    const { rotations, nextIn, location = Location.utc } = value
    if (nextIn !== '' && (rotations.length > 0 || value.location !== undefined))
      report('next_in', 'a rota with next_in follows the other rota', 'Remove rotations and location, or next_in.')
    if (nextIn === '' && rotations.length === 0 && context.faultyKeysOf(value).size === 0)
      report('rotations', 'a rota needs rotations or next_in', 'Add a rotation with from, every and receivers.')
    if (rotations.length > maxEntries)
      report('rotations', `a rota can have at most ${maxEntries} rotations`, 'Remove past rotations.')
    if (value.notices.length > maxNotices)
      report('notices', `a rota can have at most ${maxNotices} notices`, 'Remove some.')
    const starts = rotations.map(({ from }) => parseLocalTime(from, location)?.first)
    for (const [index, each] of rotations.entries())
      if (starts[index] !== undefined && starts.indexOf(starts[index]) < index)
        context.reportAt(
          each,
          'from',
          'another rotation begins at this time',
          'Only one rotation applies at a time. For second-line support, add another rota.',
        )
    return value
  },
})

/** Returns when a rotation begins, as `Rotation.from`. */
export function startOfRotation({ from }: { readonly from: string }, { location = Location.utc }: DecodedRota): number {
  return parseLocalTime(from, location)?.first ?? 0
}

/** Returns the rotas among valid receivers, by name. A member that is not among the receivers counts as deleted. */
export function rotasAmong(
  receivers: readonly { readonly name: string; readonly rota?: DecodedRota | undefined }[],
): ReadonlyMap<string, Rota> {
  const decoded = new Map(receivers.flatMap(({ name, rota }) => (rota ? [[name, rota]] : [])))
  const names = new Set(receivers.map(({ name }) => name))
  const build = (rota: DecodedRota): Rota => {
    const { nextIn, rotations, location = Location.utc } = rota
    const other = decoded.get(nextIn)
    if (other !== undefined) {
      const followed = build(other)
      return { ...followed, position: followed.position + 1 }
    }
    const parsed = rotations.map((each) => ({ ...each, from: startOfRotation(each, rota) }))
    const deleted = new Set(membersOf({ rotations: parsed })).difference(names)
    // The schema has ensured that there is a rotation.
    const sorted = parsed.sort((a, b) => a.from - b.from) as [Rotation, ...Rotation[]]
    return { location, position: 0, rotations: sorted, ...(deleted.size > 0 && { deleted }) }
  }
  return new Map(Array.from(decoded, ([name, rota]) => [name, build(rota)]))
}
