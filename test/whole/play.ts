// Plays a scenario with the real server, through its HTTP API, and records the trace. At the end, everything is
// repaired and all alerts resolve, so that whatever is still owed must arrive.

import { maxUnconfirmedTime } from '../../src/model/longest-waits.ts'
import { randomNumbers } from '../support/random.ts'
import { memoryDirectory, scratchDirectory } from '../support/scratch-directory.ts'
import { Clients } from './clients.ts'
import { Member, type Surroundings } from './member.ts'
import { Readers } from './readers.ts'
import { Receivers } from './receivers.ts'
import { postedIn, type Scenario, type Setup, type Step } from './scenario.ts'
import { seededIds } from './seeded-ids.ts'
import { healingTime, type Look, type Trace, type TraceEvent } from './trace.ts'
import { virtualWorld, type World } from './world.ts'

export interface PlayOptions {
  readonly world?: World
  /** Whether to leave out the steps `read` and `glance`. */
  readonly skipsReads?: boolean
  /** Gets each message, and each row that a member writes or removes, as a line. */
  readonly onOutput?: (line: string) => void
  /**
   * How long to wait after the repairs, and again after the alerts have resolved, in seconds. By default, as long as
   * anything may take.
   */
  readonly calm?: number
}

export async function play(scenario: Scenario, options: PlayOptions = {}): Promise<Trace> {
  await using scratch = await scratchDirectory(memoryDirectory)
  using _ = options.world ? undefined : seededIds()
  await using world = options.world ?? virtualWorld(scenario.members)
  const hasHistory = scenario.steps.some((step) => step.do === 'explain' || (step.do === 'read' && step.offset < 0))
  const around = {
    scenario,
    world,
    hasHistory,
    directory: scratch.path,
    receivers: new Receivers(options.onOutput, scenario.slowness),
    errors: [],
  }
  using player = new Player({ ...around, random: randomNumbers(1), onOutput: options.onOutput })
  return await player.run(options)
}

class Player implements Disposable {
  readonly #around: Surroundings
  readonly #members: readonly Member[]
  readonly #clients: Clients
  readonly #readers: Readers
  readonly #events: TraceEvent[] = []
  readonly #looks: Look[] = []
  #setup: Setup
  #isolated: number | undefined

  constructor(around: Surroundings) {
    this.#around = around
    this.#setup = around.scenario.setup
    this.#members = Array.from({ length: around.scenario.members }, (_, index) => new Member(index, around))
    this.#readers = new Readers({ ...around, members: this.#members })
    this.#clients = new Clients({ ...around, members: this.#members, events: this.#events })
  }

  async run({ skipsReads, calm }: PlayOptions): Promise<Trace> {
    const { scenario, receivers, errors } = this.#around
    const clients = this.#clients
    const start = this.#now
    for (const member of this.#members) await this.#start(member)
    for (const member of this.#members) await this.#lookWhenReady(member)
    for (const step of scenario.steps) {
      // Steps that have waited for a slow one share a millisecond, in which the oracle could not say what a reader has
      // seen.
      const isCrowded = (step.do === 'explain' || step.do === 'glance') && this.#now > start + step.at * 1000
      await clients.until(isCrowded ? this.#now + 1 : start + step.at * 1000)
      if (!(skipsReads && (step.do === 'read' || step.do === 'glance'))) await this.#take(step)
      if (isCrowded) await clients.until(this.#now + 1)
    }
    await this.#repair()
    // An alert that no one resends times out only then.
    if (scenario.prometheus) await clients.until(this.#now + maxUnconfirmedTime)
    for (const alerts of [[], postedIn(scenario)]) {
      for (const alert of alerts) await this.#take({ at: 0, do: 'resolve', alert })
      await clients.until(this.#now + (calm ?? longestWait(this.#setup) + (scenario.startDelay ?? 0)) * 1000)
      await this.#take({ at: 0, do: 'look' })
    }
    const deadLetters = await this.#readers.deadLetters()
    const histories = this.#around.hasHistory ? await this.#readers.histories() : []
    const { explanations, countdowns, pages } = this.#readers
    const { messages } = receivers
    return {
      scenario,
      start,
      end: this.#now,
      events: this.#events,
      faults: clients.faults,
      looks: this.#looks,
      explanations,
      countdowns,
      pages,
      histories,
      messages,
      deadLetters,
      errors,
    }
  }

  [Symbol.dispose](): void {
    for (const member of this.#members) member.kill()
  }

  get #now(): number {
    return this.#around.world.clock.now()
  }

  async #take(step: Step): Promise<void> {
    const { scenario, world, receivers } = this.#around
    const member = this.#members[step.member ?? 0]
    if (member === undefined) return
    const at = this.#now
    switch (step.do) {
      case 'start':
        if (member.isUp) return
        // A member that has missed a reload has outdated parts.
        await this.#start(member, step.without === 'parts' && member.setup !== this.#setup ? undefined : step.without)
        return this.#lookWhenReady(member)
      case 'be refused':
        if (!member.isUp) return
        this.#events.push({ at, type: 'refused', member: member.index })
        return void (await member.call('POST /api/v1/alerts', []))
      case 'stop':
      case 'kill': {
        if (!member.isUp) return
        // An alert that was only sent again may take a second to reach the disk, and a change a moment to reach the
        // others.
        const acceptedAt = this.#events.findLast(({ type }) => type === 'accepted')?.at ?? 0
        if (acceptedAt >= at - (scenario.prometheus ? 1500 : 0)) await world.until(acceptedAt + 1500)
        this.#events.push({ at: this.#now, type: 'stopped', member: member.index, isKilled: step.do === 'kill' })
        return step.do === 'kill' ? member.kill() : member.stop()
      }
      case 'isolate':
        if (this.#isolated !== undefined || this.#members.length === 1) return
        await world.until(at + 1500)
        this.#isolated = member.index
        world.isolate(member.index)
        return void this.#events.push({ at: this.#now, type: 'isolated', member: member.index })
      case 'heal':
        if (this.#isolated === undefined) return
        this.#isolated = undefined
        world.isolate(undefined)
        await world.until(at + healingTime)
        return void this.#events.push({ at: this.#now, type: 'healed' })
      case 'reload':
        this.#setup = step.setup
        this.#events.push({ at, type: 'reloaded', setup: step.setup, member: step.member })
        for (const each of step.member === undefined ? this.#members : [member])
          if (each.isUp) await each.reload(step.setup)
        return
      case 'read':
      case 'explain':
      case 'glance':
        return member.isUp ? this.#readers.take(step, member) : undefined
      case 'answer':
        receivers.rules.push(step)
        return void this.#events.push({ at, type: 'answers', rule: step })
      case 'look':
        for (const each of this.#members) if (each.isUp) await this.#lookWhenReady(each)
        return
      default:
        return this.#clients.take(step, member, this.#isolated === undefined)
    }
  }

  async #start(member: Member, without?: 'disk' | 'parts'): Promise<void> {
    const circumstances = { hasEmptyDisk: without === 'disk', lacksParts: without === 'parts' }
    this.#events.push({ at: this.#now, type: 'started', member: member.index, ...circumstances })
    await member.start(this.#setup, without)
  }

  async #lookWhenReady(member: Member): Promise<void> {
    const { world, errors } = this.#around
    const deadline = this.#now + 90_000
    while ((await member.call('GET /-/ready')) === undefined) {
      if (this.#now > deadline) return void errors.push(`member ${member.index} does not become ready`)
      await world.until(this.#now + 250)
    }
    // The oracle could not say whether a change in the same millisecond came first.
    await world.until(this.#now + 1)
    this.#looks.push(await this.#readers.look(member))
    await world.until(this.#now + 1)
  }

  async #repair(): Promise<void> {
    await this.#take({ at: 0, do: 'heal' })
    await this.#take({ at: 0, do: 'start prometheus' })
    for (const { index } of this.#members) await this.#take({ at: 0, do: 'start', member: index })
    if (this.#members.some(({ setup }) => setup !== this.#setup))
      await this.#take({ at: 0, do: 'reload', setup: this.#setup })
    for (const receiver of new Set(this.#around.receivers.rules.map((rule) => rule.receiver)))
      await this.#take({ at: 0, do: 'answer', receiver, with: 200 })
  }
}

/** In seconds. */
function longestWait({ groupWait, groupInterval, receivers }: Setup): number {
  return groupWait + 2 * groupInterval + Math.max(...receivers.map(({ limit }) => limit?.per ?? 0)) + 8 * 60
}
