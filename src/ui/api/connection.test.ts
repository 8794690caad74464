import { QueryClient, QueryObserver } from '@tanstack/react-query'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { hour, minute, second } from '../../model/time/instant.ts'
import { PageClock } from '../page-clock.ts'
import { ApiError } from './client.ts'
import { Connection, type UpdateActivity } from './connection.ts'

beforeEach(() => void vi.useFakeTimers({ now: hour }))
afterEach(() => void vi.useRealTimers())

/** A screen with one query, whose reads end with the statuses that the test chooses. */
function screenWith(...queryKey: readonly string[]) {
  const queries = new QueryClient({ defaultOptions: { queries: { retry: false } } })
  const clock = new PageClock()
  const connection = new Connection(clock, queries)
  let response = Promise.withResolvers<string>()
  const observer = new QueryObserver(queries, { queryKey, queryFn: () => response.promise })
  return {
    clock,
    leave: observer.subscribe(() => {}),
    retry: () => void observer.refetch(),
    problem: () => connection.state.value.problem,
    async read(status: number) {
      const done = observer.refetch({ cancelRefetch: false })
      if (status === 200) response.resolve('data')
      else response.reject(new ApiError('refused', status, ''))
      await done
      connection.requestEnded('succeeded')
      response = Promise.withResolvers()
    },
    wait(duration: number, activity: UpdateActivity = 'visible') {
      vi.advanceTimersByTime(duration)
      connection.checkAges(activity)
    },
  }
}

test.each([
  [['groups'], [200, 500], 'all'],
  [['groups'], [200, 403], 'all'],
  [['groups'], [200, 404], 'all'],
  [['groups'], [400], 'all'],
  [['groups'], [200, 503, 200], undefined],
  [['groups', 'an invalid filter'], [400], undefined],
  [['silences'], [403], ['silences']],
  [['dead-letters'], [403, 403], ['dead-letters']],
  [['dead-letters'], [200, 403], ['dead-letters']],
  [['dead-letters'], [500], ['dead-letters']],
  [['history-summary'], [404], undefined],
  [['history-summary'], [200, 500], ['history-summary']],
  [['explanations', 'of a resolved alert'], [200, 404], undefined],
  [['silence', 'unknown'], [404], undefined],
])('%j after the statuses %j affects %j', async (key, statuses, affected) => {
  const screen = screenWith(...key)
  for (const status of statuses) await screen.read(status)
  expect(screen.problem()?.affected).toEqual(affected)
})

test('the data is from the last success, however long the failures last', async () => {
  const screen = screenWith('groups')
  await screen.read(200)
  for (const _ of [1, 2]) {
    screen.wait(15 * second)
    await screen.read(500)
  }
  expect(screen.problem()).toMatchObject({ kind: 'refused', dataFrom: hour, since: hour + 15 * second })
})

test('a failure counts during its retry, and until its query leaves the screen', async () => {
  const screen = screenWith('silences')
  await screen.read(500)
  screen.retry()
  screen.wait(second)
  expect(screen.problem()).toMatchObject({ dataFrom: undefined })
  screen.leave()
  screen.wait(second)
  expect(screen.problem()).toBeUndefined()
})

test.each([
  ['groups', 2 * minute, 'visible', 'late'],
  ['groups', 30 * second, 'visible', undefined],
  ['groups', 2 * minute, 'hidden', undefined],
  ['groups', hour, 'hidden', 'late'],
  ['groups', hour, 'paused', undefined],
  ['payload', hour, 'visible', undefined],
] as const)(
  '%s at the age of %i ms while %s: %s, after some seconds to catch up',
  async (name, age, activity, kind) => {
    const screen = screenWith(name)
    await screen.read(200)
    screen.wait(age, activity)
    expect(screen.problem()).toBeUndefined()
    screen.wait(5 * second, activity)
    expect(screen.problem()?.kind).toBe(kind)
  },
)

test('neither a slow first load nor a wrong clock of the browser makes data old', async () => {
  const screen = screenWith('views')
  for (const _ of [1, 2]) screen.wait(2 * minute)
  expect(screen.problem()).toBeUndefined()
  await screen.read(200)
  screen.clock.synchronize(Date.now() + hour)
  for (const _ of [1, 2]) screen.wait(5 * second)
  expect(screen.problem()).toBeUndefined()
})
