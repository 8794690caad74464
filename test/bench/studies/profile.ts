// Runs a scenario once more under V8's profiler, to see where Tocsin spends its time.

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { nodeExecutable } from '../../support/processes/alert-router.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import type { RunOptions } from '../rounds.ts'
import type { Scenario } from '../scenario.ts'
import { Stage } from '../stage/stage.ts'
import { type Call, type CpuProfile, callTree, workByPart } from './cpu-profile.ts'

/** The sampling interval in microseconds. */
const interval = 1000

/** The share of a core that an idle server uses while it is profiled. Each of its worker threads is sampled too. */
const idleShare = 0.4

/** The name of the part for CPU time outside of the main thread. */
const otherThreads = 'other threads: history, sending, V8, profiler'

/** CPU time by part while a scenario was measured. */
export interface ProfileResult {
  readonly name: string
  readonly title: string
  /** Seconds of CPU time, in descending order. */
  readonly parts: readonly { readonly part: string; readonly seconds: number }[]
  /** The calls of the main thread in each phase of the scenario. */
  readonly phases: readonly { readonly name: string; readonly root: Call }[]
  readonly faults: readonly string[]
}

/** Runs one round against Tocsin. Only the measured period counts, not what the servers do before and after it. */
export async function profileScenario(
  scenario: Scenario,
  { form, programs, progress, interrupted }: RunOptions,
): Promise<ProfileResult> {
  const command = programs.get('tocsin')
  if (command === undefined) throw new Error('it is Tocsin that is profiled')
  interrupted.throwIfAborted()
  await using folder = await scratchDirectory()
  const flags = ['--cpu-prof', `--cpu-prof-interval=${interval}`, `--cpu-prof-dir=${folder.path}`]
  const program = command.toSpliced(command.indexOf(nodeExecutable) + 1, 0, ...flags)
  await using stage = new Stage({ kind: 'tocsin', form, program, idleShare })
  stage.disposeOnAbort(interrupted)
  const { name, title } = scenario
  const { faults } = await scenario.round(stage)
  await stage.stop()

  const work = new Map<string, number>()
  const profiles = mainThreadProfiles(folder.path)
  for (const profile of profiles) {
    for (const [part, took] of workByPart(profile, stage.periods)) {
      work.set(part, (work.get(part) ?? 0) + took / 1e6)
    }
  }
  const inMainThread = [...work.values()].reduce((sum, seconds) => sum + seconds, 0)
  work.set(otherThreads, Math.max(0, stage.cpuTime - inMainThread))
  const parts = [...work].map(([part, seconds]) => ({ part, seconds })).sort((a, b) => b.seconds - a.seconds)
  progress(`${name}: profiled, ${stage.cpuTime.toFixed(2)} s of CPU time`)
  const phases = [...stage.phases].flatMap(([phase, span]) =>
    profiles.map((profile) => ({ name: `${name}-${phase}`, root: callTree(profile, [span]) })),
  )
  return { name, title, parts, phases, faults: faults.map((fault) => `${name}, profiled: ${fault}`) }
}

/** Node.js names each profile `CPU.date.time.process.thread.number.cpuprofile`. The main thread is thread 0. */
function mainThreadProfiles(folder: string): readonly CpuProfile[] {
  return readdirSync(folder)
    .filter((file) => file.split('.')[4] === '0')
    .map((file) => JSON.parse(readFileSync(join(folder, file), 'utf8')) as CpuProfile)
}
