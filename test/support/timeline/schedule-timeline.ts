// Timelines in virtual time whose steps can also use schedules, and silences with annotations.

import { expect } from 'vitest'
import type { WireSilence } from '../../../src/api/v2/schema.ts'
import type { WireHistory } from '../../../src/features/history/schema.ts'
import type { WirePostableSchedule, WireSchedule } from '../../../src/features/schedules/schema.ts'
import { type Action, secondsOf, spanOf } from './timeline-case.ts'
import { describeRequest } from './timeline-comparison.ts'
import { type ApiCall, type Testbed, TimelinePlayer } from './timeline-player.ts'
import { recordingOf } from './timeline-recording.ts'
import { openVirtualTestbed, type TestbedOptions } from './timeline-virtual.ts'

type Request = (testbed: Testbed) => Promise<unknown>

/** What happens when. The last time is the end. */
export type Steps = Readonly<Record<string, readonly (Action | Request)[]>>

export const schedulesPath = '/api/tocsin/v1/schedules'

/** All fields of a schedule for the alert A, except its rule. */
export const backup = {
  matchers: [{ name: 'alertname', value: 'A', isRegex: false, isEqual: true }],
  createdBy: 'ada',
  comment: 'backup',
  duration: '1h',
}

/** Plays the steps, and returns the server for further questions. */
export async function play(steps: Steps, options: TestbedOptions): Promise<Testbed> {
  const testbed = await openVirtualTestbed(options)
  const player = new TimelinePlayer(testbed)
  for (const [time, actions] of Object.entries(steps)) {
    await testbed.until(secondsOf(time))
    for (const action of actions)
      await (typeof action === 'function' ? action(testbed) : player.play({ at: secondsOf(time), actions: [action] }))
  }
  return testbed
}

/** Sends a request that has to succeed, and returns the JSON of the response. */
async function call<T>(testbed: Testbed, request: ApiCall): Promise<T> {
  const { status, body } = await testbed.call(request)
  expect(status, body).toBe(200)
  return JSON.parse(body || 'null')
}

export const get = <T>(testbed: Testbed, path: string) => call<T>(testbed, { method: 'GET', path })
export const scheduleIn = async (testbed: Testbed) => (await get<WireSchedule[]>(testbed, schedulesPath))[0]
export const silencesIn = (testbed: Testbed) => get<WireSilence[]>(testbed, '/api/v2/silences')

/** Creates the schedule, or changes it. */
export function schedule(fields: Partial<WirePostableSchedule>): Request {
  return async (testbed) =>
    call(testbed, {
      method: 'POST',
      path: schedulesPath,
      body: { ...backup, ...(await scheduleIn(testbed)), ...fields },
    })
}

export function skip(startsAt: string, isSkipped = true): Request {
  return async (testbed) => {
    const body = { scheduleID: (await scheduleIn(testbed))?.id, startsAt, isSkipped }
    await call(testbed, { method: 'POST', path: `${schedulesPath}/skip`, body })
  }
}

export const deleteSchedule: Request = async (testbed) =>
  call(testbed, { method: 'DELETE', path: `/api/tocsin/v1/schedule/${(await scheduleIn(testbed))?.id}` })

/** Expires the silence that ends next. */
export const expireFirst: Request = async (testbed) =>
  call(testbed, { method: 'DELETE', path: `/api/v2/silence/${(await silencesIn(testbed))[0]?.id}` })

/** Changes the silence that ends next. */
export function editFirst(fields: Partial<WireSilence>): Request {
  return async (testbed) =>
    call(testbed, { method: 'POST', path: '/api/v2/silences', body: { ...(await silencesIn(testbed))[0], ...fields } })
}

/** The requests that the receivers got: `30s /a first notification: A`. */
export function sent(testbed: Testbed): readonly string[] {
  return recordingOf(testbed.received(), testbed.start).map((each) => `${spanOf(each.at)} ${describeRequest(each)}`)
}

/** The sentences of the history, oldest first. */
export async function historyTexts(testbed: Testbed, query = ''): Promise<readonly string[]> {
  const { entries } = await get<WireHistory>(testbed, `/api/tocsin/v1/history?${query}`)
  return entries.toReversed().map(({ text }) => text)
}
