// Measures Tocsin as built beside the real Alertmanager, over HTTP, in one run:
//
//   npm run bench                                 every scenario, in 60 to 90 minutes
//   npm run bench -- ingest reads --rounds 5      the scenarios whose names begin with these words
//   npm run bench -- --short                      small sizes and one round, to check the benchmark itself
//   npm run bench -- hostile                      attacks, and how long each server keeps its other clients waiting
//   npm run bench -- --json out.json              also writes the figures as JSON
//   npm run bench -- --write                      every scenario, and docs/performance.md with its plots
//   npm run bench -- --write --from out.json      the page, from an earlier run
//   npm run bench -- --alertmanager PATH --tocsin dist/main.js
//   npm run bench -- --only tocsin --flag=--storage.sync=always ingest      only Tocsin, with other flags
//   npm run bench -- --only tocsin --memory-limit 256 ingest hostile        Tocsin in a cgroup of 256 MiB; needs root
//   npm run bench -- --baseline ../old/dist/main.js --rounds 20 ingest      Tocsin against another build, with
//                                                                           confidence intervals
//   npm run bench -- --baseline-flag=--history.retention=0 ingest           Tocsin against itself with other flags
//
// Exits with 1 if a server did not complete the measured work.

import { readFileSync, writeFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { createMemoryLimit } from '../support/processes/memory-limit.ts'
import { circumstances } from './circumstances.ts'
import { comparePairs, comparisonLines } from './comparison.ts'
import { attacks } from './hostile/attacks.ts'
import { programs, tocsinProgram } from './programs.ts'
import { writePage } from './report/page.ts'
import { terminalTable } from './report/terminal.ts'
import { type BenchResult, faultsOf, type ScenarioResult } from './result.ts'
import { runScenario } from './rounds.ts'
import { scenarios } from './scenario-list.ts'

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    rounds: { type: 'string' },
    short: { type: 'boolean', default: false },
    json: { type: 'string' },
    write: { type: 'boolean', default: false },
    from: { type: 'string' },
    'memory-limit': { type: 'string' },
    only: { type: 'string' },
    tocsin: { type: 'string' },
    flag: { type: 'string', multiple: true },
    alertmanager: { type: 'string' },
    baseline: { type: 'string' },
    'baseline-flag': { type: 'string', multiple: true },
  },
})

const interruption = new AbortController()
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => interruption.abort(new Error(signal)))

const form = values.short ? 'short' : 'full'
const rounds = values.rounds === undefined ? undefined : Number(values.rounds)
const progress = (line: string): void => console.error(line)

const hasBaseline = values.baseline !== undefined || values['baseline-flag'] !== undefined
const faults = await (hasBaseline ? compareWithBaseline() : compareWithAlertmanager()).catch(fail)
if (faults.length > 0) process.exitCode = 1

/** Prints the result, and returns the faults. */
async function compareWithAlertmanager(): Promise<readonly string[]> {
  const result = values.from === undefined ? await measured() : readResult(values.from)
  keep(result)
  process.stdout.write(terminalTable(result))
  if (values.write) writePage(result)
  return faultsOf(result)
}

/** Prints the result of each scenario as soon as it is known, and returns the faults. */
async function compareWithBaseline(): Promise<readonly string[]> {
  const unsupported = (['json', 'write', 'from', 'memory-limit'] as const).find((name) => values[name])
  if (unsupported !== undefined) throw new Error(`--${unsupported} cannot be combined with a baseline`)
  const { tocsin, flag = [], 'baseline-flag': baselineFlags = [] } = values
  const options = {
    baseline: tocsinProgram({ tocsin: values.baseline ?? tocsin, flag: [...flag, ...baselineFlags] }),
    candidate: tocsinProgram({ tocsin, flag }),
    rounds: rounds ?? 10,
    interrupted: interruption.signal,
  }
  const faults: string[] = []
  for (const scenario of chosenScenarios()) {
    const pairs = await comparePairs(scenario, { ...options, form, progress })
    console.log([`${scenario.name}, ${pairs.length} pairs of rounds:`, ...comparisonLines(pairs)].join('\n  '))
    faults.push(...pairs.flatMap(({ baseline, candidate }) => [...baseline.faults, ...candidate.faults]))
  }
  return faults
}

async function measured(): Promise<BenchResult> {
  const mebibytes = values['memory-limit']
  using memoryLimit = mebibytes === undefined ? undefined : createMemoryLimit(Number(mebibytes))
  if (mebibytes !== undefined && memoryLimit === undefined)
    throw new Error('--memory-limit: no cgroup can be created. Run this as root on Linux')
  const commands = programs({ ...values, memoryLimit })
  const where = await circumstances(commands)
  if (where.load > 0.5) progress(`the machine is busy (load average ${where.load}): these figures are no measure`)

  const options = { form, programs: commands, progress, interrupted: interruption.signal } as const
  const done: ScenarioResult[] = []
  for (const scenario of chosenScenarios()) {
    done.push(await runScenario(scenario, { ...options, rounds: rounds ?? (values.short ? 1 : 3) }))
    keep({ circumstances: where, form, scenarios: done }) // so that an interrupted run keeps its results
  }
  return { circumstances: where, form, scenarios: done }
}

function chosenScenarios(): typeof scenarios {
  if (positionals.length === 0) return scenarios
  const known = [...scenarios, ...attacks]
  const chosen = known.filter(({ name }) => positionals.some((begin) => name.startsWith(begin)))
  const unknown = positionals.filter((begin) => !known.some(({ name }) => name.startsWith(begin)))
  if (unknown.length > 0) {
    const names = known.map(({ name }) => name).join(', ')
    throw new Error(`no scenario begins with ${unknown.join(' or ')}; there are: ${names}`)
  }
  return chosen
}

function fail(error: unknown): never {
  if (!interruption.signal.aborted) throw error
  console.error(`interrupted${values.json === undefined ? '' : `; ${values.json} has what was measured`}`)
  process.exit(1)
}

function keep(result: BenchResult): void {
  if (values.json !== undefined) writeFileSync(values.json, `${JSON.stringify(result, undefined, 2)}\n`)
}

/** Reads a file that `--json` wrote. */
function readResult(path: string): BenchResult {
  return JSON.parse(readFileSync(path, 'utf8')) as BenchResult
}
