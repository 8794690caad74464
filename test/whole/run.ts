// `npm run whole`: runs seeds of the simulation of the whole on all cores. docs/architecture/simulation-of-the-whole.md
// explains the flags.

import { randomInt } from 'node:crypto'
import { availableParallelism } from 'node:os'
import { parseArgs } from 'node:util'
import { compareRevisions } from './compare-revisions.ts'
import { generateScenario, withQuestions } from './generate.ts'
import { keptNames, keptScenario } from './kept-scenarios.ts'
import { meetingTable } from './meetings.ts'
import { allowanceTable } from './oracle/allowances.ts'
import type { Scenario } from './scenario.ts'
import { isUndisturbed, type Removal, sharpnessTable } from './sharpness.ts'
import { inParallel, workerIn } from './workers.ts'

const { values } = parseArgs({
  allowNegative: true,
  options: {
    shrink: { type: 'boolean', default: true },
    /** Whether every seed asks for explanations, and not only one in 13. They need the history, which is slow. */
    explain: { type: 'boolean', default: false },
    against: { type: 'string' },
    sharpness: { type: 'boolean', default: false },
    seeds: { type: 'string' },
    /** By default, seeds that have most likely never been run. */
    from: { type: 'string', default: `${randomInt(1_000_000, 2_000_000_000)}` },
    /** The run ends after this many failures, including tolerated ones. */
    failures: { type: 'string', default: '20' },
    jobs: { type: 'string', default: `${availableParallelism()}` },
  },
})

const count = Number(values.seeds ?? (values.against || values.sharpness ? 500 : 5000))
const seeds = Array.from({ length: count }, (_, index) => Number(values.from) + index)
const cores = Number(values.jobs)
const print = (text: string): void => void process.stdout.write(`${text}\n`)

function scenarioOf(seed: number): Scenario {
  const questions = values.explain ? 100 : seed % 13 === 0 ? 30 : 0
  return questions > 0 ? withQuestions(generateScenario(seed), seed, questions) : generateScenario(seed)
}

/** Prints each failure as a short scenario. Resolves with the number of those that must be mended. */
async function judgeSeeds(): Promise<number> {
  const meetings = new Map<string, number>()
  const uses: Parameters<typeof allowanceTable>[0][number][] = []
  const total = { seeds: 0, days: 0, messages: 0, explanations: 0, unknown: 0, failed: 0, tolerated: 0 }
  await inParallel(seeds, cores, async (next) => {
    using worker = workerIn()
    for (const seed of next) {
      if (total.failed + total.tolerated >= Number(values.failures)) return
      const { failure, ...result } = await worker.run('judge', scenarioOf(seed), values.shrink)
      total.seeds++
      uses.push(result.allowances)
      for (const pair of result.meetings) meetings.set(pair, (meetings.get(pair) ?? 0) + 1)
      for (const key of ['days', 'messages', 'explanations', 'unknown'] as const) total[key] += result[key]
      if (failure === undefined) continue
      total[failure.isTolerated ? 'tolerated' : 'failed']++
      print(`Seed ${seed}${failure.isTolerated ? ', tolerated' : ''}: ${failure.text}`)
    }
  })
  if (total.failed === 0)
    print(`Seeds in which a feature acted within 15 minutes after a fault:\n${meetingTable(meetings)}\n`)
  print(`Seeds, and ordinary nights among them, that needed an allowance:\n${allowanceTable(uses)}`)
  print(
    `${total.seeds} seeds, ${total.days.toFixed(0)} virtual days, ${total.messages} messages, ${total.explanations} explanations ` +
      `(${total.unknown} with "not known"), ${total.tolerated} tolerated, ${total.failed} failed`,
  )
  return total.failed
}

async function compare(commit: string): Promise<number> {
  const scenarios = [
    ...keptNames.map((name) => [name, keptScenario(name).scenario] as const),
    ...seeds.map((seed) => [`Seed ${seed}`, scenarioOf(seed)] as const),
  ]
  const differences = await compareRevisions(commit, scenarios, cores)
  print(`${keptNames.length} kept scenarios and ${count} seeds, ${differences} differ from ${commit}`)
  return differences
}

async function measureSharpness(): Promise<number> {
  const removals: Removal[] = []
  await inParallel(seeds.map((seed) => generateScenario(seed)).filter(isUndisturbed), cores, async (next) => {
    using worker = workerIn()
    for (const scenario of next) removals.push(...(await worker.run('sharpness', scenario)))
  })
  print(`The removed messages that the oracle has noticed:\n${sharpnessTable(removals)}`)
  print(`In ordinary nights:\n${sharpnessTable(removals.filter(({ isNight }) => isNight))}`)
  return 0
}

process.stderr.write(`${count} seeds from ${values.from}\n`)
const problems = await (values.against ? compare(values.against) : values.sharpness ? measureSharpness() : judgeSeeds())
process.exitCode = problems > 0 ? 1 : 0
