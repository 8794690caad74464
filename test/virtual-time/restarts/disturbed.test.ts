// Random timelines, played with and without crashes, restarts and reloads at random times: the receivers are sent the
// same.
// @module-tag bulk

import { describe, expect, test } from 'vitest'
import { type Random, randomNumbers } from '../../support/random.ts'
import {
  scenarioConfig,
  scenarioEnd,
  scenarioRoutes,
  scenarioSeeds,
  scenarioSteps,
} from '../../support/timeline/random-scenario.ts'
import type { Action, Second, Step } from '../../support/timeline/timeline-case.ts'
import { compareRecordings } from '../../support/timeline/timeline-comparison.ts'
import type { RecordedRequest } from '../../support/timeline/timeline-recording.ts'
import { playVirtual } from '../../support/timeline/timeline-virtual.ts'
import { at, crash, reload, restart, type YamlObject } from '../../support/timeline/timeline-words.ts'

/** The differences that these additional steps make. */
async function disturbedBy(
  seed: number,
  {
    steps: disturbances,
    tolerance,
    config = scenarioConfig(),
    silences = true,
  }: {
    readonly steps: readonly Step[]
    readonly tolerance: Second
    readonly config?: string
    readonly silences?: boolean
  },
): Promise<readonly string[]> {
  const scenario = { name: `${seed}`, shows: '', config, until: scenarioEnd }
  const steps = scenarioSteps(seed, { silences })
  const undisturbed = await playVirtual({ ...scenario, steps })
  expect(undisturbed.length).toBeGreaterThan(50)
  const disturbed = await playVirtual({
    ...scenario,
    steps: [...steps, ...disturbances].toSorted((a, b) => a.at - b.at),
  })
  return compareRecordings(undisturbed.map(withoutKey), disturbed.map(withoutKey), { seconds: tolerance })
}

/**
 * A group that opens while its route has other matchers has another key. Its labels and its receiver identify it too.
 */
function withoutKey(request: RecordedRequest): RecordedRequest {
  const { groupLabels, receiver } = request.payload
  return { ...request, payload: { ...request.payload, groupKey: `${receiver} ${JSON.stringify(groupLabels)}` } }
}

function anyTimes(random: Random, count: number, action: (i: number) => Action): readonly Step[] {
  const times = Array.from({ length: count }, () => random(scenarioEnd * 1000) / 1000).sort((a, b) => a - b)
  return times.map((second, i) => at(second, action(i)))
}

/** The timer of a group is saved within a tenth of a second. A crash in that time may move it by as much. */
const timerLag: Second = 0.1

for (const seed of scenarioSeeds)
  describe(`scenario ${seed} sends the same when`, () => {
    test.each([1, 3, 20])('killed %i times', async (count) => {
      const steps = anyTimes(randomNumbers(1000 * seed + count), count, crash)
      expect(await disturbedBy(seed, { steps, tolerance: count * timerLag })).toEqual([])
    })

    test('restarted five times', async () => {
      const steps = anyTimes(randomNumbers(1000 * seed), 5, () => restart())
      expect(await disturbedBy(seed, { steps, tolerance: 0 })).toEqual([])
    })

    test('reloaded a hundred times', async () => {
      const steps = anyTimes(randomNumbers(1000 * seed), 100, () => reload(scenarioConfig()))
      expect(await disturbedBy(seed, { steps, tolerance: 0 })).toEqual([])
    })

    test('reloaded a hundred times, with a route that is added and removed', async () => {
      const other = { receiver: 'd', matchers: ['team="none"'], group_interval: '7m' }
      const files = [scenarioConfig([other, ...scenarioRoutes]), scenarioConfig()]
      const steps = anyTimes(randomNumbers(1000 * seed), 100, (i) => reload(files[i % 2] as string))
      expect(await disturbedBy(seed, { steps, tolerance: 0 })).toEqual([])
    })

    test('reloaded a hundred times, with changing matchers', async () => {
      const [first, second] = scenarioRoutes
      const files = ['team=~"c|none"', 'team="c"'].map((matcher) =>
        scenarioConfig([first as YamlObject, { ...second, matchers: [matcher] }], { inhibits: false }),
      )
      const steps = anyTimes(randomNumbers(1000 * seed), 100, (i) => reload(files[i % 2] as string))
      const config = files[1] as string
      // Without silences: a silenced resolve leaves the group's entry in the notification log, which a later group with
      // another key does not have.
      expect(await disturbedBy(seed, { steps, tolerance: 0, config, silences: false })).toEqual([])
    })
  })
