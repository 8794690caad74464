// Reading changes nothing: with or without explanations, about any time, the same notifications follow.

import { expect, test } from 'vitest'
import { bulk } from '../../support/bulk.ts'
import { randomNumbers } from '../../support/random.ts'
import { scenarioConfig, scenarioEnd, scenarioSteps } from '../../support/timeline/random-scenario.ts'
import { timeline } from '../../support/timeline/timeline.ts'
import type { Action } from '../../support/timeline/timeline-case.ts'
import { playVirtual } from '../../support/timeline/timeline-virtual.ts'
import { alert, at, config, defaultTimings, post, silence } from '../../support/timeline/timeline-words.ts'

const start = Date.UTC(2026, 0, 5, 12)

/** Asks about a second of the timeline. */
function explain(labels: string, second: number): Action {
  const query = new URLSearchParams({ labels, at: new Date(start + second * 1000).toISOString() })
  return { call: { method: 'GET', path: `/api/tocsin/v1/explain?${query}` } }
}

const usual = config({ route: defaultTimings })
const asFromPrometheus = { startsAt: 'now', endsAt: 'now+4m' }

test('a question about a time after the end of the source leaves the target inhibited', async () => {
  const rule = { source_matchers: ['alertname="Source"'], target_matchers: ['alertname="Target"'] }
  await timeline(config({ route: { ...defaultTimings, group_by: ['alertname'] }, inhibit_rules: [rule] }))
    .at('0s', post(alert('Source', asFromPrometheus), alert('Target', asFromPrometheus)))
    .at('10s', explain('alertname="Target"', 600))
    .until('1m')
    .sends('30s /a first notification: Source')
})

test('a question about a time after the end of a silence leaves its alerts silenced', async () => {
  await timeline(usual)
    .at('0s', silence('short', 'alertname="A"', { until: '+40s' }), post(alert('A', asFromPrometheus)))
    .at('10s', explain('alertname="A"', 50))
    .until('1m')
    .sends()
})

test('a question about a time after the start of a silence does not start it', async () => {
  await timeline(usual)
    .at('0s', silence('soon', 'alertname="A"', { from: '+40s' }), post(alert('A', asFromPrometheus)))
    .at('10s', explain('alertname="A"', 50))
    .until('1m')
    .sends('30s /a first notification: A')
})

for (const seed of [1, 2, 3])
  test(`random questions change no notification of scenario ${seed}`, bulk, async () => {
    const random = randomNumbers(seed)
    const questions = Array.from({ length: 1000 }, () => {
      const second = random(scenarioEnd)
      const ahead = random([60, 600, 90 * 86_400][random(3)] as number)
      const labels = `alertname="${'ABCDE'[random(5)]}",team="${'abcd'[random(4)]}",instance="1"`
      return at(second, explain(labels, second + ahead))
    })
    const scenario = {
      name: '',
      shows: '',
      config: `${scenarioConfig()}silence_defaults: { renotify: true }\n`,
      until: scenarioEnd,
    }
    const steps = scenarioSteps(seed)
    const undisturbed = await playVirtual({ ...scenario, steps })
    expect(undisturbed.length).toBeGreaterThan(50)
    expect(await playVirtual({ ...scenario, steps: [...steps, ...questions].sort((a, b) => a.at - b.at) })).toEqual(
      undisturbed,
    )
  })
