// Remembers the edits of the configuration that have changed who was on call in the past. Past shifts and hours are
// computed from the file, so that a typo can be corrected. But people are paid by them, so such an edit must be seen.

import * as v from 'valibot'
import { Location } from '../../formats/go/time/location.ts'
import { differDuring, onCallAt, type Period, periodAt, type Rota, type Rotation } from '../../model/rota.ts'
import { formatDuration } from '../../model/time/duration.ts'
import { type Duration, day, type Instant } from '../../model/time/instant.ts'
import { latestLocalTime } from '../../model/time/zoned-time.ts'
import type { RecordCollection } from '../../platform/records/record-collection.ts'
import { decoderOf, storedInstant } from '../../platform/records/stored-fields.ts'
import type { Services } from '../feature.ts'

/** As for overrides, without which older hours are wrong anyway. */
const retention: Duration = 400 * day

/** How many earlier versions of a rota are kept: the oldest, and the latest ones. */
const maxVersions = 5

const storedRotation = v.object({ from: v.number(), every: v.number(), receivers: v.array(v.string()) })
const storedRota = v.object({
  // If this machine lacks the zone, `parse` throws, and the record counts as absent.
  location: v.pipe(
    v.string(),
    v.check((name) => Location.parse(name) !== undefined),
  ),
  position: v.number(),
  rotations: v.tupleWithRest([storedRotation], storedRotation),
})
const storedVersions = v.looseObject({
  /** The version that was last loaded, so that a restart with an edited file is noticed too. */
  current: storedRota,
  /** The versions whose past an edit has changed, oldest first. */
  former: v.array(v.object({ rota: storedRota, until: storedInstant })),
})

type StoredRota = v.InferOutput<typeof storedRota>
type Versions = v.InferOutput<typeof storedVersions>

export class RotaEdits {
  readonly #needs: Pick<Services, 'clock' | 'bus' | 'coordinator'>
  /** By the names of the rotas. */
  readonly #records: RecordCollection<Versions>
  /** Those of this instance's last configuration. Other instances of a cluster may have reloaded earlier. */
  #loaded: ReadonlyMap<string, Rota> = new Map()

  constructor(needs: Pick<Services, 'clock' | 'bus' | 'coordinator' | 'records'>) {
    this.#needs = needs
    this.#records = needs.records.collection({ name: 'rota-versions', decode: decoderOf(storedVersions) })
    needs.bus.on('config loaded', () => {
      const { all } = needs.coordinator.rotas
      for (const [name, rota] of all) this.#compare(name, rota)
      for (const name of this.#loaded.keys()) if (!all.has(name)) this.#retire(name)
      this.#loaded = all
    })
  }

  /** Returns the time of the last edit that has changed a rota during a period, unless it was taken back. */
  editedAt(name: string, { startsAt, endsAt }: Period): Instant | undefined {
    const rota = this.#loaded.get(name)
    return this.#records.get(name)?.former.findLast(({ rota: former, until }) => {
      const period = { startsAt, endsAt: Math.min(endsAt, until) }
      return rota !== undefined && startsAt < until && differDuring(restored(former), rota, period)
    })?.until
  }

  #compare(name: string, rota: Rota): void {
    const now = this.#needs.clock.now()
    const known = this.#records.get(name)
    const previous = this.#loaded.get(name) ?? (known && restored(known.current))
    const differs = (other: Rota, until: Instant): boolean =>
      differDuring(other, rota, { startsAt: now - retention, endsAt: until })
    let former = known?.former.filter(({ until }) => until > now - retention) ?? []
    const takenBack = former.findIndex((each) => !differs(restored(each.rota), each.until))
    if (takenBack >= 0) former = former.slice(0, takenBack)
    else if (previous !== undefined && known !== undefined && this.#isEdit(previous, rota, known, now)) {
      if (!isSame(known.current, stored(rota))) former.push({ rota: stored(previous), until: now })
      if (former.length > maxVersions) former.splice(1, 1)
      // A rota with `next_in` only follows the one that was edited.
      if (rota.position === 0)
        this.#needs.bus.emit({ type: 'rota edited', rota: name, rotation: rotationToAdd(previous, rota, now) })
    }
    const versions = { current: stored(rota), former }
    if (!isSame(versions, known)) void this.#records.set(name, versions)
  }

  /** Whether a load has changed the past, other than by taking an edit back that another instance has dealt with. */
  #isEdit(previous: Rota, rota: Rota, known: Versions, now: Instant): boolean {
    const isHandled = isSame(known.current, stored(rota))
    if (isHandled && !known.former.some((each) => isSame(each.rota, stored(previous)))) return false
    return differDuring(previous, rota, { startsAt: now - retention, endsAt: now })
  }

  /** A rota that is removed by mistake may soon come back. */
  #retire(name: string): void {
    const known = this.#records.get(name)
    if (known !== undefined) void this.#records.set(name, known, { expiresAt: this.#needs.clock.now() + retention })
  }
}

function stored({ location, position, rotations }: Rota): StoredRota {
  const [first, ...rest] = rotations
  const copy = ({ from, every, receivers }: Rotation) => ({ from, every, receivers: [...receivers] })
  return { location: location.name, position, rotations: [copy(first), ...rest.map(copy)] }
}

function restored({ location, ...rest }: StoredRota): Rota {
  return { ...rest, location: Location.parse(location) }
}

function isSame(one: unknown, other: unknown): boolean {
  return JSON.stringify(one) === JSON.stringify(other)
}

/**
 * Returns the rotation that makes an edit of the running rotation from the next handover on, in YAML. It begins with
 * the member who would be next anyway. Undefined if the members and the length of their shifts are unchanged.
 */
function rotationToAdd(previous: Rota, rota: Rota, now: Instant): string | undefined {
  const running = ({ rotations, location }: Rota): Rotation =>
    rotations.findLast(({ from }) => from <= latestLocalTime(now, location)) ?? rotations[0]
  const before = running(previous)
  const { every, receivers } = running(rota)
  if (isSame([before.every, before.receivers], [every, receivers])) return undefined
  const handover = periodAt(previous, [], now).endsAt
  const next = receivers.indexOf(onCallAt(previous, [], handover).receiver)
  const start = next >= 0 ? next : receivers.indexOf(onCallAt(previous, [], now).receiver) + 1
  const members = [...receivers.slice(start), ...receivers.slice(0, start)].map((name) => JSON.stringify(name))
  const from = new Date(latestLocalTime(handover, rota.location)).toISOString().slice(0, 19).replace('T', ' ')
  return `{ from: '${from.replace(/:00$/, '')}', every: ${formatDuration(every)}, receivers: [${members.join(', ')}] }`
}
