// Measures Tocsin as built beside the real Alertmanager, over HTTP, in one run:
//
//   npm run bench                                 every scenario
//   npm run bench -- ingest reads --rounds 5      the scenarios whose names begin with these words
//   npm run bench -- ingest-64-cold               only on a server that has just started
//   npm run bench -- page                         the web page with 100,000 alerts, in Chromium
//   npm run bench -- growth                       how costs grow
//   npm run bench -- profile ingest               where Tocsin spends its time in these scenarios
//   npm run bench -- floors                       what Node.js alone needs for the same work
//   npm run bench -- hostile                      attacks, and how long each server keeps its other clients waiting
//   npm run bench -- soak --minutes 30            whether Tocsin's memory and files level off
//   npm run bench -- --short                      small sizes and one round, to check the benchmark itself in ten minutes
//   npm run bench -- --only tocsin ingest         only one of the two servers
//   npm run bench -- --json out.json              also writes the figures as JSON
//   npm run bench -- --write                      every scenario, growth, floors, profiles, and docs/performance.md with its plots
//   npm run bench -- --write --from a.json --from b.json      the page, from earlier results
//   npm run bench -- --alertmanager PATH --tocsin dist/main.js
//   npm run bench -- --only tocsin --flag=--storage.sync=always ingest      Tocsin with other flags
//   npm run bench -- --only tocsin --memory-limit 256 ingest hostile        Tocsin in a cgroup of 256 MiB; needs root
//   npm run bench -- --baseline ../old/dist/main.js --rounds 20 ingest      Tocsin against another build, with confidence intervals
//   npm run bench -- --baseline-flag=--history.retention=0 ingest           Tocsin against itself with other flags
//
// Exits with 1 if a server did not complete the measured work, or if memory or files kept growing.

import { readFileSync, writeFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { createMemoryLimit } from '../support/processes/memory-limit.ts'
import { circumstances } from './circumstances.ts'
import { attacks } from './hostile/attacks.ts'
import { programs, tocsinProgram } from './programs.ts'
import { writePage } from './report/page.ts'
import { terminalTable } from './report/terminal.ts'
import { type BenchResult, faultsOf, merged, type ScenarioResult } from './result.ts'
import { runScenario } from './rounds.ts'
import { scenarios } from './scenario-list.ts'
import { Stage } from './stage/stage.ts'
import { comparePairs, comparisonLines } from './studies/comparison.ts'
import { measureFloors } from './studies/floors.ts'
import { measureGrowth } from './studies/growth.ts'
import { type ProfileResult, profileScenario } from './studies/profile.ts'
import { soak } from './studies/soak.ts'

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    rounds: { type: 'string' },
    minutes: { type: 'string', default: '30' },
    short: { type: 'boolean', default: false },
    json: { type: 'string' },
    write: { type: 'boolean', default: false },
    from: { type: 'string', multiple: true },
    'memory-limit': { type: 'string' },
    only: { type: 'string' },
    tocsin: { type: 'string' },
    flag: { type: 'string', multiple: true },
    alertmanager: { type: 'string' },
    baseline: { type: 'string' },
    'baseline-flag': { type: 'string', multiple: true },
  },
})

/** Studies that can be selected like scenarios. */
const otherStudies = ['growth', 'floors', 'soak', 'profile']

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
  const result = values.from === undefined ? await measured() : inOrder(merged(values.from.map(readResult)))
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
  const onlyProfiles = positionals.includes('profile')
  const ofTocsinAlone =
    onlyProfiles || (positionals.length > 0 && positionals.every((name) => name === 'soak' || name === 'floors'))
  const mebibytes = values['memory-limit']
  using memoryLimit = mebibytes === undefined ? undefined : createMemoryLimit(Number(mebibytes))
  if (mebibytes !== undefined && memoryLimit === undefined)
    throw new Error('--memory-limit: no cgroup can be created. Run this as root on Linux')
  const commands = programs({ ...values, memoryLimit, ...(ofTocsinAlone && { only: 'tocsin' }) })
  const where = await circumstances(commands)
  if (where.load > 0.5) progress(`the machine is busy (load average ${where.load}): these figures are no measure`)

  const options = { form, programs: commands, progress, interrupted: interruption.signal } as const
  const done: ScenarioResult[] = []
  for (const scenario of onlyProfiles ? [] : chosenScenarios()) {
    done.push(await runScenario(scenario, { ...options, rounds: rounds ?? (values.short ? 1 : 3) }))
    keep({ circumstances: where, form, scenarios: done }) // so that an interrupted run keeps its results
  }
  const withAll = values.write && positionals.length === 0
  const withGrowth = withAll || positionals.includes('growth')
  return {
    circumstances: where,
    form,
    scenarios: done,
    ...(withGrowth ? { growth: await measureGrowth({ ...options, rounds: rounds ?? 1 }) } : {}),
    ...(withAll || positionals.includes('floors') ? { floors: await measureFloors({ ...options, rounds: 1 }) } : {}),
    ...(positionals.includes('soak') ? { soak: await soaked() } : {}),
    ...(withAll || onlyProfiles ? { profiles: await profiled() } : {}),
  }

  async function profiled(): Promise<readonly ProfileResult[]> {
    const profiles: ProfileResult[] = []
    for (const scenario of chosenScenarios()) {
      profiles.push(await profileScenario(scenario, { ...options, rounds: 1 }))
    }
    return profiles
  }

  async function soaked(): ReturnType<typeof soak> {
    const program = commands.get('tocsin')
    if (program === undefined) throw new Error('it is Tocsin that is soaked')
    await using stage = new Stage({ kind: 'tocsin', form, program })
    stage.disposeOnAbort(interruption.signal)
    return await soak(stage, { minutes: Number(values.minutes), progress })
  }
}

function chosenScenarios(): typeof scenarios {
  if (positionals.length === 0) return scenarios
  const wanted = positionals.filter((name) => !otherStudies.includes(name))
  if (wanted.length === 0 && positionals.includes('profile')) return scenarios
  const known = [...scenarios, ...attacks]
  const chosen = known.filter(({ name }) => wanted.some((begin) => name.startsWith(begin)))
  const unknown = wanted.filter((begin) => !known.some(({ name }) => name.startsWith(begin)))
  if (unknown.length > 0) {
    const names = known.map(({ name }) => name).join(', ')
    throw new Error(`no scenario begins with ${unknown.join(' or ')}; there are: ${names}, ${otherStudies.join(', ')}`)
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

/** Sorts the scenarios as in scenario-list.ts. */
function inOrder(result: BenchResult): BenchResult {
  const places = new Map(scenarios.map(({ name }, place) => [name, place]))
  const byPlace = (a: { readonly name: string }, b: { readonly name: string }): number =>
    (places.get(a.name) ?? 0) - (places.get(b.name) ?? 0)
  const profiles = result.profiles?.toSorted(byPlace)
  return { ...result, scenarios: result.scenarios.toSorted(byPlace), ...(profiles && { profiles }) }
}

/** Reads a file that `--json` wrote. */
function readResult(path: string): BenchResult {
  return JSON.parse(readFileSync(path, 'utf8')) as BenchResult
}
