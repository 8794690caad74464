/// <reference lib="esnext.array" />
// Two users change the same silences and the same schedule through the page's functions, against the whole server.
// Requests and responses arrive in random order. No write may remove a value that its user has not been shown.
// @module-tag bulk

import { afterEach, expect, test, vi } from 'vitest'
import { settle } from '../../../test/support/manual-clock.ts'
import { type Random, randomNumbers } from '../../../test/support/random.ts'
import { backup, get, schedulesPath } from '../../../test/support/timeline/schedule-timeline.ts'
import type { ApiCall, Testbed } from '../../../test/support/timeline/timeline-player.ts'
import { openVirtualTestbed } from '../../../test/support/timeline/timeline-virtual.ts'
import type { WireSilence } from '../../api/v2/schema.ts'
import type { WireSchedule } from '../../features/schedules/schema.ts'
import { day, hour, second } from '../../model/time/instant.ts'
import { versionHeader } from '../../model/version-header.ts'
import { parseFilters } from '../filter/chip.ts'
import { PageClock } from '../page-clock.ts'
import { fieldsOf, mergeFields, postableOf } from '../pages/schedule-form/schedule-fields.ts'
import { submitEdit } from '../pages/schedule-form/submit-edit.ts'
import { draftFromSilence, postableFromDraft, type SilenceDraft, validateDraft } from '../pages/silence-form/draft.ts'
import { mergeDraft } from '../pages/silence-form/merge-draft.ts'
import { ownAnnotations, scheduleIdOf } from '../silences/wire-silence.ts'
import { ApiClient, isOutdated } from './client.ts'
import { OwnWrites } from './own-writes.ts'
import { fetchLatestSilence } from './queries.ts'
import { deleteSchedule, restoreSchedule } from './schedule-writes.ts'
import {
  type ChangeResult,
  expireSilences,
  extendSilences,
  submitSilences,
  undoChanges,
  type Writer,
} from './silence-mutations.ts'

const writes = ['edit', 'extend', 'expire', 'undo', 'edit schedule', 'delete schedule'] as const
type Write = (typeof writes)[number]

/** A silence or a schedule, with each field as a text. */
interface Item {
  readonly id: string
  /** The same for a silence and its replacement. */
  readonly name: string
  readonly kind: 'silence' | 'occurrence' | 'schedule'
  readonly fields: Readonly<Record<string, string>>
}

function itemOf(stored: WireSilence | WireSchedule): Item {
  const { id, comment, matchers } = stored
  const fields = {
    comment,
    matchers: JSON.stringify(matchers.map(({ value }) => value)),
    note: ownAnnotations(stored).join(),
  }
  if (!('endsAt' in stored)) return { id, name: 'schedule', kind: 'schedule', fields }
  const occurrence = scheduleIdOf(stored) && `${scheduleIdOf(stored)} ${stored.annotations?.tocsin_occurrence}`
  const name = occurrence ?? matchers[0]?.value ?? ''
  return { id, name, kind: occurrence ? 'occurrence' : 'silence', fields: { ...fields, end: stored.endsAt } }
}

/** The server, the network, and the check of each write. */
class World {
  readonly faults: string[] = []
  /** The kinds of writes that the server has carried out or refused. */
  readonly outcomes = new Set<string>()
  readonly random: Random
  readonly #testbed: Testbed
  readonly #unversioned: Write | undefined
  readonly #waiting: (() => unknown)[] = []
  #seconds = 0

  constructor(testbed: Testbed, seed: number, unversioned: Write | undefined) {
    this.#testbed = testbed
    this.random = randomNumbers(seed)
    this.#unversioned = unversioned
  }

  now(): number {
    return this.#testbed.start + this.#seconds * second
  }

  /** Runs `step` when chance picks it. No two steps overlap, so the effect of each request is known. */
  later<Result>(step: () => Result | Promise<Result>): Promise<Result> {
    return new Promise((resolve, reject) => {
      this.#waiting.push(() => Promise.try(step).then(resolve, reject))
    })
  }

  async runSteps(): Promise<void> {
    for (await settle(); this.#waiting.length > 0; await settle()) {
      await this.#testbed.until(++this.#seconds)
      await this.#waiting.splice(this.random(this.#waiting.length), 1)[0]?.()
    }
  }

  async fetch(user: User, url: URL, init: RequestInit): Promise<Response> {
    const version = new Headers(init.headers).get(versionHeader)
    // The client uses only these methods.
    const method = init.method as ApiCall['method']
    const call: ApiCall = {
      method,
      path: url.pathname + url.search,
      ...(init.body && { body: JSON.parse(String(init.body)) }),
      ...(version !== null && {
        headers: { [versionHeader]: user.write === this.#unversioned ? anyVersion : version },
      }),
    }
    const { status, body } = await this.later(() =>
      method === 'GET' ? this.#testbed.call(call) : this.#write(user, call),
    )
    return this.later(() => new Response(body, { status }))
  }

  async #items(): Promise<readonly Item[]> {
    const silences = await get<WireSilence[]>(this.#testbed, '/api/v2/silences?expired=false')
    return [...silences, ...(await get<WireSchedule[]>(this.#testbed, schedulesPath))].map(itemOf)
  }

  async #write(user: User, call: ApiCall): ReturnType<Testbed['call']> {
    const before = await this.#items()
    const reply = await this.#testbed.call(call)
    const after = await this.#items()
    this.outcomes.add(`${user.write} ${reply.status}`)
    const added = after.filter(({ id }) => !before.some((item) => item.id === id))
    const schedule = call.path.includes('schedule') ? before.find(({ kind }) => kind === 'schedule') : undefined
    for (const item of before) {
      const next = after.find(({ id }) => id === item.id) ?? added.find(({ name }) => name === item.name)
      for (const [field, value] of Object.entries(item.fields)) {
        const nextValue = next?.fields[field]
        if (nextValue === value) continue
        // A schedule takes its silences with it, and passes its own values on to them.
        const follows =
          item.kind === 'occurrence' && schedule && (call.method === 'DELETE' || schedule.fields[field] === value)
        const isExtended = user.write === 'extend' && Date.parse(nextValue ?? '') === Date.parse(value) + hour
        const isMeant = user.hasSeen(item, field) && (user.editedField ?? field) === field
        if (!follows && !(field === 'end' && isExtended) && !isMeant)
          this.faults.push(`${user.write} by ${user.name} removed the ${field} ${value} of ${item.name}`)
        if (next) user.see({ ...next, fields: { [field]: nextValue ?? '' } })
      }
    }
    for (const item of added) if (!before.some(({ name }) => name === item.name)) user.see(item)
    return reply
  }
}

/** No stored version is newer, so the server overwrites any. Without the header, it would not return the result. */
const anyVersion = '2200-01-01T00:00:00.000Z'

/** Does what the components do around the page's functions. */
class User {
  readonly name: string
  write: Write = 'edit'
  /** In a form: the only field that the user has changed. */
  editedField: string | undefined
  readonly #world: World
  readonly #writer: Writer
  readonly #seen = new Set<string>()
  readonly #undos: (() => Promise<unknown>)[] = []
  #silences: readonly WireSilence[] = []
  #schedules: readonly WireSchedule[] = []
  #texts = 0

  constructor(name: string, world: World) {
    this.name = name
    this.#world = world
    const root = new URL(`http://${name}.example/`)
    const client = new ApiClient({
      root,
      clock: new PageClock(),
      onOutcome: () => {},
      csrfToken: async () => undefined,
    })
    this.#writer = {
      client,
      clock: world,
      settings: { creator: { value: name } },
      ownWrites: new OwnWrites({ after: () => () => {} }),
    }
  }

  see({ name, fields }: Item): void {
    for (const [field, value] of Object.entries(fields)) this.#seen.add(`${name} ${field} ${value}`)
  }

  hasSeen({ name, fields }: Item, field: string): boolean {
    return this.#seen.has(`${name} ${field} ${fields[field]}`)
  }

  async work(rounds: number): Promise<void> {
    const { client } = this.#writer
    const { random } = this.#world
    for (let round = 0; round < rounds; round++) {
      if (round === 0 || random(2) === 0) {
        this.#silences = await client.request('api/v2/silences?expired=false')
        this.#schedules = await client.request(schedulesPath.slice(1))
        for (const stored of [...this.#silences, ...this.#schedules]) this.see(itemOf(stored))
      }
      this.write = writes[random(writes.length)] ?? 'edit'
      this.editedField = undefined
      await this.#act(this.#silences[random(this.#silences.length || 1)], this.#schedules[0])
    }
  }

  async #act(silence: WireSilence | undefined, schedule: WireSchedule | undefined): Promise<unknown> {
    const writer = this.#writer
    const { random } = this.#world
    switch (this.write) {
      case 'edit':
        return silence && this.#edit(silence)
      case 'extend': {
        const press = async () => silence && this.#report(await extendSilences(writer, [silence], (end) => end + hour))
        return Promise.all(Array.from({ length: 1 + random(2) }, press))
      }
      case 'expire':
        if (silence) this.#report(await expireSilences(writer, [silence]))
        // Otherwise, few silences would be left.
        return random(4) > 0 && this.#undo()
      case 'undo':
        return this.#undo()
      case 'edit schedule':
        return schedule && this.#editSchedule(schedule)
      case 'delete schedule': {
        const deleted = schedule && (await deleteSchedule(writer.client, schedule).catch(ignoreRefusal))
        this.write = 'undo'
        return deleted && restoreSchedule(writer.client, deleted).catch(ignoreRefusal)
      }
      default:
        return this.write satisfies never
    }
  }

  async #undo(): Promise<unknown> {
    this.write = 'undo'
    return this.#undos.pop()?.()
  }

  #report(results: readonly ChangeResult[]): void {
    for (const result of results) if (result.kind === 'failed') ignoreRefusal(result.error)
    const changes = results.filter((result) => result.kind === 'changed')
    if (changes.length > 0) this.#undos.push(() => undoChanges(this.#writer, changes))
  }

  async #edit(opened: WireSilence): Promise<void> {
    const when = () => ({ now: this.#world.now(), zone: 'UTC' }) as const
    const text = `${this.name}-${++this.#texts}`
    let base = opened
    let draft: SilenceDraft = draftFromSilence(base, when())
    this.editedField = this.#world.random(2) === 0 ? 'comment' : 'matchers'
    if (this.editedField === 'comment') draft = { ...draft, comment: text }
    else draft = { ...draft, chips: [...draft.chips.slice(0, 1), ...parseFilters([`host="${text}"`])] }
    while (base.status.state !== 'expired') {
      const { id: _, ...body } = postableFromDraft(draft, validateDraft(draft, when()), base)
      const changes = await submitSilences(this.#writer, { silences: [body], base, unconfirmed: [] }).catch(
        ignoreRefusal,
      )
      if (changes) return this.#report(changes)
      const latest = await fetchLatestSilence(this.#writer.client, base.id)
      this.see(itemOf(latest))
      draft = mergeDraft(draft, { base, latest, ...when() }).draft
      base = latest
    }
  }

  async #editSchedule(opened: WireSchedule): Promise<void> {
    const text = `${this.name}-${++this.#texts}`
    let base = opened
    let fields = fieldsOf(base)
    this.editedField = this.#world.random(2) === 0 ? 'comment' : 'note'
    const typed = this.editedField === 'comment' ? { comment: text } : { annotations: [{ row: 0, name: 'note', text }] }
    fields = { ...fields, content: { ...fields.content, ...typed } }
    for (let body = postableOf(fields); body !== undefined; body = postableOf(fields)) {
      const outcome = await submitEdit(this.#writer.client, { base, body, warnedOf: [], now: this.#world.now() })
      if (outcome.kind !== 'outdated') return
      this.see(itemOf(outcome.latest))
      fields = mergeFields(fields, { base, latest: outcome.latest }).fields
      base = outcome.latest
    }
  }
}

function ignoreRefusal(error: unknown): undefined {
  if (isOutdated(error)) return undefined
  throw error
}

/** @param unversioned the kind of write whose version the network replaces with `anyVersion` */
async function play(seed: number, unversioned?: Write): Promise<World> {
  const config = 'route: { receiver: ops }\nreceivers: [{ name: ops }]'
  await using testbed = await openVirtualTestbed({ config, hasHistory: seed % 2 === 0 })
  const world = new World(testbed, seed, unversioned)
  const [startsAt, endsAt] = [0, day].map((after) => new Date(world.now() + after).toISOString())
  for (const value of ['db', 'web']) {
    const body = {
      matchers: [{ name: 'team', value, isRegex: false }],
      startsAt,
      endsAt,
      createdBy: 'ada',
      comment: value,
    }
    await testbed.call({ method: 'POST', path: '/api/v2/silences', body })
  }
  await testbed.call({ method: 'POST', path: schedulesPath, body: { ...backup, cron: '0 3 * * 0' } })
  const ann = new User('ann', world)
  const bob = new User('bob', world)
  vi.stubGlobal('fetch', (url: URL, init: RequestInit) =>
    world.fetch(url.host === 'ann.example' ? ann : bob, url, init),
  )
  await Promise.all([ann.work(40), bob.work(40), world.runSteps()])
  return world
}

afterEach(() => void vi.unstubAllGlobals())

const seeds = Array.from({ length: 10 }, (_, index) => index + 1)

test('no confirmed change disappears unless the later writer was shown it', async () => {
  const outcomes = new Set<string>()
  for (const seed of seeds) {
    const world = await play(seed)
    expect(world.faults, `seed ${seed}`).toEqual([])
    for (const outcome of world.outcomes) outcomes.add(outcome)
  }
  expect([...outcomes]).toEqual(expect.arrayContaining(writes.flatMap((write) => [`${write} 200`, `${write} 412`])))
})

test.each(writes)('a change is lost if "%s" omits the version', async (write) => {
  let faults: readonly string[] = []
  for (const seed of seeds) if (faults.length === 0) faults = (await play(seed, write)).faults
  expect(faults[0]).toMatch(new RegExp(`^${write} by `))
})
