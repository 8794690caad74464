// Three servers of one cluster, each on a machine of its own, and the receiver that they notify.

import { globSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import {
  addressOf,
  commandOn,
  createNamespaces,
  hostAddress,
  killProcesses,
  type Machine,
  machines,
} from '../../support/cluster/namespaces.ts'
import { type AlertRouter, serverCommand } from '../../support/processes/alert-router.ts'
import { type ChildProcess, startProcess } from '../../support/processes/child-process.ts'
import { peer } from '../../support/processes/peers.ts'
import { type RedisServer, startRedisServer } from '../../support/processes/redis-server.ts'
import { type ScratchDirectory, scratchDirectory } from '../../support/scratch-directory.ts'
import { Receiver } from './receiver.ts'

/**
 * The servers of a cluster: Alertmanagers, or Tocsins that reach each other as peers, through an engine, or in both
 * ways.
 */
export type ClusterKind = 'alertmanager' | 'tocsin' | 'tocsin with an engine' | 'tocsin with an engine and peers'

export interface SiteOptions {
  readonly kind: ClusterKind
  /** In seconds. */
  readonly peerTimeout?: number
  /** In seconds. */
  readonly groupInterval?: number
  /** Starts only this many of the machines. */
  readonly count?: number
  readonly flags?: readonly string[]
  /** Milliseconds by which the clock of the first machine is wrong at the start. Needs libfaketime. */
  readonly clockError?: number
}

export interface PostedAlert {
  readonly alertname: string
  /** Distinguishes the alerts of a group. */
  readonly n?: string
  readonly isResolved?: boolean
  /** How long the alert fires unless it is posted again, in milliseconds. */
  readonly lasts?: number
  /** False for a client that leaves the start to the server. */
  readonly hasStart?: boolean
}

const [libfaketime = ''] = globSync('/usr/lib/*/faketime/libfaketimeMT.so.1')

/** The longest time until the servers know each other. Alertmanager needs about ten seconds. */
const settlingTime = 40_000

export class Site implements AsyncDisposable {
  readonly receiver: Receiver
  readonly machines: readonly Machine[]
  /** Undefined for a cluster without an engine. */
  readonly engine: RedisServer | undefined
  readonly #options: SiteOptions
  readonly #scratch: ScratchDirectory
  readonly #configFile: string
  /** The flags by which the servers reach each other. */
  readonly #clusterFlags: readonly string[]
  readonly #resources: AsyncDisposableStack
  readonly #processes = new Map<Machine, ChildProcess>()
  /** When each alert was posted first. A group with an older alert is notified without its group wait. */
  readonly #starts = new Map<string, string>()

  private constructor(
    options: SiteOptions,
    parts: {
      receiver: Receiver
      scratch: ScratchDirectory
      configFile: string
      clusterFlags: readonly string[]
      engine: RedisServer | undefined
      resources: AsyncDisposableStack
    },
  ) {
    this.#options = options
    this.machines = startedMachines(options)
    this.receiver = parts.receiver
    this.#scratch = parts.scratch
    this.#configFile = parts.configFile
    this.#clusterFlags = parts.clusterFlags
    this.engine = parts.engine
    this.#resources = parts.resources
  }

  /** Resolves when all servers are ready and know each other. */
  static async open(options: SiteOptions): Promise<Site> {
    const resources = new AsyncDisposableStack()
    resources.use(createNamespaces())
    const scratch = resources.use(await scratchDirectory())
    const receiver = resources.use(await Receiver.open())
    const configFile = await scratch.write(
      'alertmanager.yml',
      `
route: { receiver: team, group_by: [alertname], group_wait: 1s, group_interval: ${options.groupInterval ?? 15}s, repeat_interval: 1h }
receivers: [{ name: team, webhook_configs: [{ url: '${receiver.url}' }] }]
`,
    )
    const clusterFlags: string[] = []
    if (options.kind !== 'tocsin with an engine')
      clusterFlags.push(...startedMachines(options).map((machine) => `--cluster.peer=${addressOf(machine)}:9094`))
    let engine: RedisServer | undefined
    // A server that runs alone is what the clusters are compared with.
    if (options.kind.startsWith('tocsin with an engine') && options.count !== 1) {
      const flags = ['--bind', '127.0.0.1', hostAddress, '--protected-mode', 'no']
      engine = resources.use(
        await startRedisServer(scratch, { flags, engine: process.env.ENGINE === 'valkey' ? 'valkey' : 'redis' }),
      )
      clusterFlags.push(`--cluster.engine=redis://${hostAddress}:${engine.port}`)
    }
    const site = new Site(options, { receiver, scratch, configFile, clusterFlags, engine, resources })
    site.setClockError(options.clockError ?? 0)
    for (const machine of site.machines) site.start(machine)
    try {
      await site.ready()
      return site
    } catch (error) {
      await site[Symbol.asyncDispose]()
      throw error
    }
  }

  /** @param kind the program, if it is not that of the other machines */
  start(machine: Machine, kind: ClusterKind = this.#options.kind): void {
    const { peerTimeout = 5, clockError = 0, flags = [] } = this.#options
    const program = kind === 'alertmanager' ? peer('prometheus-alertmanager') : serverCommand
    const environment =
      clockError !== 0 && machine === 0
        ? [
            `LD_PRELOAD=${libfaketime}`,
            `FAKETIME_TIMESTAMP_FILE=${this.#scratch.path}/clock`,
            'FAKETIME_CACHE_DURATION=1',
            'FAKETIME_DONT_FAKE_MONOTONIC=1',
            'NO_FAKE_STAT=1',
          ]
        : []
    this.#processes.set(
      machine,
      startProcess(
        commandOn(machine, [
          'env',
          ...environment,
          ...program,
          `--config.file=${this.#configFile}`,
          `--storage.path=${this.#scratch.path}/${machine}`,
          `--cluster.advertise-address=${addressOf(machine)}:9094`,
          `--cluster.peer-timeout=${peerTimeout}s`,
          ...this.#clusterFlags,
          ...flags,
        ]),
      ),
    )
  }

  /** Waits until every server is ready and knows the others. */
  async ready(): Promise<void> {
    const deadline = Date.now() + settlingTime
    for (const machine of this.machines) {
      for (;;) {
        const status = (await this.get(machine, '/api/v2/status').catch(() => undefined)) as ClusterStatus | undefined
        const { status: state, peers = [] } = status?.cluster ?? {}
        if (state === 'disabled' || (state === 'ready' && peers.length === this.machines.length)) break
        if (Date.now() > deadline) throw new Error(`machine ${machine} is not ready:\n${this.output(machine)}`)
        await sleep(50)
      }
    }
  }

  output(machine: Machine): string {
    return this.#processes.get(machine)?.output() ?? ''
  }

  /** The memory that a server uses, in MiB. Memory that it shares with other processes counts in part. */
  memory(machine: Machine): number {
    const rollup = readFileSync(`/proc/${this.#processes.get(machine)?.pid}/smaps_rollup`, 'utf8')
    return Number(/^Pss: +(\d+)/m.exec(rollup)?.[1]) / 1024
  }

  async kill(machine: Machine): Promise<void> {
    this.#processes.get(machine)?.signal('SIGKILL')
    await this.#processes.get(machine)?.exited
  }

  /** Sets the clock of the first machine, if the site was opened with a `clockError`. */
  setClockError(milliseconds: number): void {
    const file = `${this.#scratch.path}/clock`
    writeFileSync(`${file}.new`, `${milliseconds < 0 ? '' : '+'}${milliseconds / 1000}\n`)
    renameSync(`${file}.new`, file)
  }

  /** Suspends a server, or lets it go on. */
  setSuspended(machine: Machine, isSuspended: boolean): void {
    this.#processes.get(machine)?.signal(isSuspended ? 'SIGSTOP' : 'SIGCONT')
  }

  async stop(machine: Machine): Promise<void> {
    await this.#processes.get(machine)?.stop()
  }

  /** Posts alerts to the running servers as Prometheus does. */
  async post(alerts: readonly PostedAlert[], to: readonly Machine[] = this.machines): Promise<void> {
    const now = Date.now()
    const body = alerts.map(({ alertname, n = '1', isResolved, hasStart = true, lasts = 240_000 }) => {
      const startsAt = this.#starts.get(`${alertname} ${n}`) ?? new Date(now).toISOString()
      this.#starts.set(`${alertname} ${n}`, startsAt)
      const endsAt = new Date(isResolved ? now : now + lasts).toISOString()
      return { labels: { alertname, n }, ...(hasStart && { startsAt }), endsAt }
    })
    await Promise.all(to.map((machine) => this.#request(machine, '/api/v2/alerts', body).catch(() => undefined)))
  }

  async get(machine: Machine, path: string): Promise<unknown> {
    return (await this.#request(machine, path)).json()
  }

  /**
   * Creates a silence. Resolves with its id.
   * @param duration in milliseconds
   */
  async silence(machine: Machine, alertname: string, duration = 3_600_000): Promise<string> {
    const response = await this.#request(machine, '/api/v2/silences', {
      matchers: [{ name: 'alertname', value: alertname, isRegex: false }],
      startsAt: new Date().toISOString(),
      endsAt: new Date(Date.now() + duration).toISOString(),
      createdBy: 'bench',
      comment: 'bench',
    })
    return ((await response.json()) as { readonly silenceID: string }).silenceID
  }

  async [Symbol.asyncDispose](): Promise<void> {
    // A server with another clock is the child of `faketime`, and would outlive it.
    for (const machine of this.machines) killProcesses(machine)
    await Promise.all([...this.#processes.values()].map((child) => child[Symbol.asyncDispose]()))
    await this.#resources.disposeAsync()
  }

  #request(machine: Machine, path: string, body?: unknown): ReturnType<AlertRouter['post']> {
    const signal = AbortSignal.timeout(5000)
    const init = body === undefined ? { signal } : { signal, method: 'POST', headers, body: JSON.stringify(body) }
    return fetch(`http://${addressOf(machine)}:9093${path}`, init)
  }
}

function startedMachines({ count }: SiteOptions): readonly Machine[] {
  return machines.slice(0, count ?? machines.length)
}

const headers = { 'content-type': 'application/json' }

interface ClusterStatus {
  readonly cluster: { readonly status: string; readonly peers?: readonly unknown[] }
}

export function sleep(milliseconds: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, milliseconds))
}

/** Resolves with the time until `isDone`, in seconds. The result is undefined after `timeout` milliseconds. */
export async function until(isDone: () => boolean | Promise<boolean>, timeout = 30_000): Promise<number | undefined> {
  const start = Date.now()
  while (!(await isDone())) {
    if (Date.now() - start > timeout) return undefined
    await sleep(10)
  }
  return (Date.now() - start) / 1000
}
