// Plays the steps of a timeline on a testbed, in real or in virtual time.

import type { Instant } from '../../../src/model/time/instant.ts'
import {
  type Action,
  absoluteTime,
  type Behaviour,
  type Second,
  type Step,
  type TimelineCase,
} from './timeline-case.ts'
import { type ReceivedRequest, type RecordedRequest, recordingOf } from './timeline-recording.ts'

export interface ApiCall {
  readonly method: 'GET' | 'POST' | 'DELETE'
  readonly path: string
  readonly body?: unknown
  /** Only the server in virtual time gets them. */
  readonly headers?: Readonly<Record<string, string>>
}

export interface ApiReply {
  readonly status: number
  readonly body: string
}

/** A server that was started with the configuration of a timeline, and its receivers. */
export interface Testbed extends AsyncDisposable {
  /** When the timeline starts. */
  readonly start: Instant
  /** The correct time at a second of the timeline, which clients use; not the time that a server's clock was set to. */
  timeAt(second: Second): Instant
  /** Waits until this second of the timeline, or advances virtual time to it. */
  until(second: Second): Promise<void>
  call(call: ApiCall): Promise<ApiReply>
  writeConfig(yaml: string): Promise<void>
  restart(): Promise<void>
  /** @param clockSetBy by how much the wall clock is set before the next start */
  crash(clockSetBy?: Second): Promise<void>
  suspend(seconds: Second): void
  setClock(seconds: Second): void
  behave(path: string, behaviour: Behaviour): void
  received(): readonly ReceivedRequest[]
}

/**
 * Plays a timeline to its end, and returns the requests that the receivers got. Throws when the server refuses a step.
 */
export async function playTimeline(
  timeline: Pick<TimelineCase, 'steps' | 'until'>,
  testbed: Testbed,
): Promise<readonly RecordedRequest[]> {
  const player = new TimelinePlayer(testbed)
  for (const step of timeline.steps) await player.play(step)
  await testbed.until(timeline.until)
  return recordingOf(testbed.received(), testbed.start)
}

/** Plays steps one by one, for tests that do something between them. */
export class TimelinePlayer {
  readonly #testbed: Testbed
  readonly #silenceIds = new Map<string, string>()

  constructor(testbed: Testbed) {
    this.#testbed = testbed
  }

  async play({ at, actions }: Step): Promise<void> {
    const testbed = this.#testbed
    await testbed.until(at)
    const now = testbed.timeAt(at)
    for (const action of actions) await perform(action, { testbed, now, silenceIds: this.#silenceIds })
  }
}

interface ActionContext {
  readonly testbed: Testbed
  readonly now: Instant
  readonly silenceIds: Map<string, string>
}

async function perform(action: Action, { testbed, now, silenceIds }: ActionContext): Promise<void> {
  const time = (text: string | undefined): string | undefined =>
    text === undefined ? undefined : absoluteTime(text, { start: testbed.start, now })
  if ('post' in action) {
    const alerts = action.post.map((alert) => ({
      ...alert,
      startsAt: time(alert.startsAt),
      endsAt: time(alert.endsAt),
    }))
    await expectOk(testbed, { method: 'POST', path: '/api/v2/alerts', body: alerts })
  } else if ('silence' in action) {
    const { as, matchers, startsAt, endsAt } = action.silence
    const reply = await expectOk(testbed, {
      method: 'POST',
      path: '/api/v2/silences',
      body: {
        id: silenceIds.get(as),
        matchers,
        startsAt: time(startsAt),
        endsAt: time(endsAt),
        createdBy: 'timeline',
        comment: as,
      },
    })
    silenceIds.set(as, (JSON.parse(reply.body) as { silenceID: string }).silenceID)
  } else if ('expire' in action) {
    await expectOk(testbed, { method: 'DELETE', path: `/api/v2/silence/${silenceIds.get(action.expire)}` })
  } else if ('reload' in action) {
    await testbed.writeConfig(action.reload)
    const reply = await testbed.call({ method: 'POST', path: '/-/reload' })
    const refused = reply.status !== 200
    if (refused !== (action.refused ?? false)) throw new Error(`reload was answered ${reply.status}: ${reply.body}`)
  } else if ('restart' in action) {
    if (action.config !== undefined) await testbed.writeConfig(action.config)
    await testbed.restart()
  } else if ('crash' in action) {
    await testbed.crash(action.clockSetBy)
  } else if ('call' in action) {
    await expectOk(testbed, action.call, action.status)
  } else if ('suspend' in action) {
    testbed.suspend(action.suspend)
  } else if ('setClock' in action) {
    testbed.setClock(action.setClock)
  } else {
    testbed.behave(action.receiver, action.does)
  }
}

async function expectOk(testbed: Testbed, call: ApiCall, status = 200): Promise<ApiReply> {
  const reply = await testbed.call(call)
  if (reply.status !== status)
    throw new Error(`${call.method} ${call.path} was answered ${reply.status}: ${reply.body}`)
  return reply
}
