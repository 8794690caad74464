// One member of a scenario: the real server, with a disk that outlives its processes.

import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import type { App } from '../../src/app/create-app.ts'
import type { HistoryStore } from '../../src/features/history/history-entry.ts'
import { pause } from '../../src/platform/event-loop/clock.ts'
import type { Storage } from '../../src/platform/storage/storage.ts'
import type { Random } from '../support/random.ts'
import { clockOf, ServerProcess, storageOf } from '../support/server-process.ts'
import { memoryHistory } from '../support/storage/history.ts'
import { memoryStorage } from '../support/storage/memory-storage.ts'
import { virtualApp } from '../support/virtual-app.ts'
import { configFiles } from './config-files.ts'
import type { Receivers } from './receivers.ts'
import { type Scenario, type Setup, scheduleOf } from './scenario.ts'
import type { World } from './world.ts'

export interface Surroundings {
  readonly scenario: Scenario
  readonly world: World
  readonly receivers: Receivers
  readonly random: Random
  readonly directory: string
  readonly hasHistory: boolean
  readonly errors: string[]
  readonly onOutput: ((line: string) => void) | undefined
}

/** How long a thread takes to start and to compute the occurrences of a schedule. */
const expansionTime = 300

export class Member {
  readonly index: number
  readonly #around: Surroundings
  readonly #directory: string
  #history: HistoryStore | undefined
  #storage = this.#emptyDisk()
  #running: { readonly app: App; readonly process: ServerProcess; cut(): void } | undefined
  /** The configuration that the member has loaded last. */
  setup: Setup | undefined

  constructor(index: number, around: Surroundings) {
    this.index = index
    this.#around = around
    this.#directory = `${around.directory}/${index}`
    this.#history = around.hasHistory ? memoryHistory(around.world.clock) : undefined
  }

  get isUp(): boolean {
    return this.#running !== undefined
  }

  async start(setup: Setup, without?: 'disk' | 'parts'): Promise<void> {
    const { scenario, world, receivers, random, errors } = this.#around
    if (without === 'disk') {
      this.#storage = this.#emptyDisk()
      this.#history &&= memoryHistory(world.clock)
      rmSync(this.#directory, { recursive: true })
    }
    this.#write(setup, without !== 'parts')
    const process = new ServerProcess()
    const clock = clockOf(process, world.clock)
    const { flags, ports, cut } = world.connect(this.index)
    const history = this.#history
    const { every, duration } = scheduleOf(scenario)
    const starting = virtualApp(
      [
        `--config.file=${this.#directory}/alertmanager.yml`,
        `--storage.path=${this.#directory}/data`,
        '--web.external-url=http://tocsin.test',
        '--log.level=error',
        `--cluster.peer-name=member-${this.index}`,
        ...(scenario.members > 1 ? ['--alerts.gc-interval=2m'] : []),
        `--data.maintenance-interval=${scenario.maintenanceInterval ?? (scenario.members > 1 ? 120 : 900)}s`,
        ...(history ? [] : ['--history.retention=0s']),
        `--dispatch.start-delay=${scenario.startDelay ?? 0}s`,
        ...flags,
      ],
      {
        ...ports,
        ...(history && { openHistory: () => history }),
        clock,
        random: () => random(1000) / 1000,
        ...receivers.portsOf(this.index, clock, () => !process.hasEnded),
        openStorage: async () => storageOf(process, this.#storage),
        onBugReport: process.onBugReport,
        logSink: {
          write: (line) => void (/TypeError|Please report this bug/.test(line) && errors.push(line)),
        },
        async expandRecurrence({ now }) {
          await pause(clock, expansionTime)
          const first = Math.floor((now / 1000 - duration) / every) + 1
          const starts = Array.from({ length: 200 }, (_, index) => (first + index) * every * 1000)
          return { starts, completeUntil: starts.at(-1) as number }
        },
      },
    )
    this.#running = { app: await starting, process, cut }
  }

  async stop(): Promise<void> {
    if (this.#running !== undefined) await this.#around.world.finish(this.#running.app.close())
    this.kill()
  }

  kill(): void {
    if (this.#running === undefined) return
    this.#running.process.end()
    this.#running.cut()
    this.#running = undefined
  }

  async reload(setup: Setup): Promise<void> {
    this.#write(setup, true)
    await this.#app.reload()
  }

  /** Sends a request such as `GET /-/ready`. Resolves with undefined unless the status is 200 within `patience`. */
  async call<T = unknown>(line: string, payload?: object, patience?: number): Promise<T | undefined> {
    const [method, url = ''] = line.split(' ') as ['GET' | 'POST' | 'DELETE', string]
    const { world, errors } = this.#around
    const response = this.#app.server.inject({ method, url, ...(payload && { payload }) })
    const timeouts =
      patience === undefined ? [] : [pause(world.clock, patience).then(() => ({ statusCode: 0, body: '' }))]
    // Other requests take no virtual time, however long a module takes to load.
    const isSlow = /schedules|resend/.test(url)
    const { statusCode, body } = await (isSlow ? world.finish(Promise.race([response, ...timeouts])) : response)
    // A request that is never understood would leave its check without anything to judge.
    if (statusCode === 500 || (statusCode === 400 && method === 'GET')) errors.push(`${line}: ${body}`)
    return statusCode !== 200 ? undefined : /^[[{]/.test(body) ? JSON.parse(body) : (body as T)
  }

  #emptyDisk(): Storage {
    return memoryStorage((row) =>
      this.#around.onOutput?.(`${this.#around.world.clock.now()} member ${this.index} ${row}`),
    )
  }

  get #app(): App {
    if (this.#running === undefined) throw new Error('the member is down')
    return this.#running.app
  }

  #write(setup: Setup, hasParts: boolean): void {
    const { main, part } = configFiles(setup, this.#around.scenario)
    const partFile = `${this.#directory}/conf.d/team.yml`
    this.setup = setup
    mkdirSync(`${this.#directory}/conf.d`, { recursive: true })
    writeFileSync(`${this.#directory}/alertmanager.yml`, main)
    if (hasParts) writeFileSync(partFile, part ?? '')
    else rmSync(partFile, { force: true })
  }
}
