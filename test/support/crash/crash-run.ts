// Kills a real process with SIGKILL at random instants under load, and checks that it loses nothing it has
// acknowledged.
//
//   node test/support/crash/crash-run.ts --kills 1000       or --seconds 3600; needs `npm run build`

import { existsSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { LabelSet } from '../../../src/model/labels/label-set.ts'
import { type AlertRouter, dataDirectory, startRouter, startRouterProcess } from '../processes/alert-router.ts'
import { freePort } from '../processes/free-port.ts'
import { type ScratchDirectory, scratchDirectory } from '../scratch-directory.ts'
import { openWebhookSink, type WebhookSink } from '../servers/webhook-sink.ts'
import { AlertClient, postable } from './alert-client.ts'
import { loggedPages } from './logged-pages.ts'
import { type ListedGroup, NotificationChecker, slowInterval } from './notification-checker.ts'
import { type ListedSilence, SilenceClient } from './silence-client.ts'

/** The result of a run. All lists have to be empty. Times are in milliseconds. */
export interface CrashReport {
  readonly kills: number
  /** What the server logged when it was not ready within 20 seconds. */
  readonly failedStarts: readonly string[]
  /** Everything above INFO that the servers logged. */
  readonly complaints: readonly string[]
  /** How many changes of alerts, and how many silences, were answered with 200. */
  readonly alerts: number
  readonly silences: number
  readonly notifications: number
  /** Acknowledged alerts, silences and notifications that a restarted server does not know. */
  readonly lostAlerts: readonly string[]
  readonly lostSilences: readonly string[]
  readonly lostLogEntries: readonly string[]
  /** Acknowledged alerts without a notification. */
  readonly lostNotifications: readonly string[]
  /** Alerts that got no resolution because a kill came before their page was recorded. */
  readonly unrecordedPages: number
  /** Notifications that were sent twice, though the first one had been answered. */
  readonly repeats: readonly string[]
  readonly earlyFlushes: readonly string[]
  /** Notifications that were being sent, or whose response was not yet recorded, when the process was killed. */
  readonly openAtKills: number
  /**
   * Notifications whose response came too shortly before a kill to be recorded: how many were repeated, and how
   * shortly.
   */
  readonly uncertainRepeats: number
  readonly maxUncertainty: number
  /** From the response to a posted change to its notification. */
  readonly maxNotificationDelay: number
  /** From the start of the process until it is ready. */
  readonly slowestStart: number
  /** The size of the data directory at the last start, in bytes. */
  readonly directorySize: number
  /**
   * Starts at which the data directory was larger than `maxDirectorySize`: it must not grow with the number of kills.
   */
  readonly oversizedDirectories: readonly string[]
}

export interface CrashRunOptions {
  /** The run ends after this time, or after this many kills, whichever comes first. */
  readonly seconds?: number
  readonly kills?: number
  /** Called every ten seconds. */
  readonly onProgress?: (report: CrashReport) => void
}

/** How long a process runs before it is killed, at most, in milliseconds. */
const maxLifetime = 1200

/**
 * The maximum size of the data directory, in bytes. The write-ahead log of each of the three databases is checkpointed
 * at 4 MiB, the history may have as much, and the rest is for the silences, none of which is ever deleted.
 */
const maxDirectorySize = 32 * 1024 * 1024

/** Kills and restarts the server again and again, and waits for the last notifications. */
export async function crashRun(options: CrashRunOptions): Promise<CrashReport> {
  const { seconds = Number.POSITIVE_INFINITY, kills = Number.POSITIVE_INFINITY, onProgress } = options
  await using scratch = await scratchDirectory()
  const notifications = new NotificationChecker()
  const alerts = new AlertClient()
  await using sink = await openWebhookSink({
    record: false,
    onArrival: (arrival) => {
      notifications.received(arrival, Number(arrival.path.slice('/life-'.length)))
      alerts.notified(arrival.payload.alerts, arrival.at)
    },
  })
  const run = new CrashRun({ scratch, sink, alerts, notifications })
  const progress = setInterval(() => onProgress?.(run.report()), 10_000)
  const end = Date.now() + seconds * 1000
  while (Date.now() < end && notifications.life < kills) {
    if (Math.random() < 0.25) await run.killWhileStarting()
    else await run.killUnderLoad()
  }
  await run.finish()
  await run.acceptUnrecordedPages()
  clearInterval(progress)
  return run.report()
}

interface CrashRunParts {
  readonly scratch: ScratchDirectory
  readonly sink: WebhookSink
  readonly alerts: AlertClient
  readonly notifications: NotificationChecker
}

class CrashRun {
  readonly #scratch: ScratchDirectory
  readonly #sink: WebhookSink
  readonly #alerts: AlertClient
  readonly #notifications: NotificationChecker
  readonly #silences = new SilenceClient()
  readonly #failedStarts: string[] = []
  readonly #complaints: string[] = []
  readonly #lostAlerts = new Set<string>()
  readonly #lostSilences = new Set<string>()
  readonly #lostLogEntries = new Set<string>()
  #unrecordedPages = 0
  #slowestStart = 0
  #directorySize = 0
  readonly #oversizedDirectories: string[] = []

  constructor({ scratch, sink, alerts, notifications }: CrashRunParts) {
    this.#scratch = scratch
    this.#sink = sink
    this.#alerts = alerts
    this.#notifications = notifications
  }

  report(): CrashReport {
    return {
      kills: this.#notifications.life,
      failedStarts: this.#failedStarts,
      complaints: this.#complaints,
      alerts: this.#alerts.acknowledged,
      silences: this.#silences.size,
      notifications: this.#notifications.count,
      lostAlerts: [...this.#lostAlerts],
      lostSilences: [...this.#lostSilences],
      lostLogEntries: [...this.#lostLogEntries],
      lostNotifications: this.#alerts.pending(),
      unrecordedPages: this.#unrecordedPages,
      repeats: this.#notifications.repeats,
      earlyFlushes: this.#notifications.earlyFlushes,
      openAtKills: this.#notifications.openAtKills,
      uncertainRepeats: this.#notifications.uncertainRepeats,
      maxUncertainty: this.#notifications.maxUncertainty,
      maxNotificationDelay: this.#alerts.maxDelay,
      slowestStart: this.#slowestStart,
      directorySize: this.#directorySize,
      oversizedDirectories: this.#oversizedDirectories,
    }
  }

  async killWhileStarting(): Promise<void> {
    await using process = startRouterProcess('tocsin', { ...(await this.#configure()), port: await freePort() })
    this.#readLog(process)
    await sleep(Math.random() * 600)
    this.#kill(process)
  }

  async killUnderLoad(): Promise<void> {
    await using router = await this.#start()
    if (router === undefined) return
    await this.#check(router)
    const killed = sleep(20 + Math.random() * maxLifetime).then(() => this.#kill(router.process))
    await this.#load(router)
    await killed
  }

  /** Starts the server once more, and waits until everything is notified. */
  async finish(): Promise<void> {
    await using router = await this.#start()
    if (router === undefined) return
    await this.#check(router)
    const deadline = Date.now() + 30_000
    while (this.#alerts.pending().length > 0 && Date.now() < deadline) await sleep(100)
    // Repeated notifications would come with the next flush.
    await sleep(slowInterval + 1000)
    await this.#check(router)
  }

  /**
   * A page arrives at 200 ms, its alert resolves at 201 ms, and the kill at 203 ms comes before the webhook's response.
   * The server has no record of that page, so it sends no resolution (exception 45 in docs/reference/guarantees.md).
   * If the page is in the log on disk, however shortly before the kill, the resolution counts as lost.
   */
  async acceptUnrecordedPages(): Promise<void> {
    const logged = await loggedPages(dataDirectory('tocsin', this.#scratch.path))
    this.#unrecordedPages = this.#alerts.giveUpResolutions(
      (labels) =>
        this.#notifications.mayLackPageRecord(labels.n) && !logged.has(LabelSet.fromRecord(labels).fingerprint),
    )
  }

  /** The webhook's path says which process has sent a notification: it may arrive after the end of that process. */
  async #configure(): Promise<{ configFile: string; directory: string; flags: readonly string[] }> {
    const configFile = await this.#scratch.write(
      'alertmanager.yml',
      `
route:
  receiver: team
  group_by: [g]
  group_wait: 200ms
  group_interval: 1s
  repeat_interval: 4h
  routes: [{ matchers: [speed="slow"], group_interval: ${slowInterval}ms }]
receivers: [{ name: team, webhook_configs: [{ url: '${this.#sink.url}life-${this.#notifications.life}' }] }]
`,
    )
    return {
      configFile,
      directory: this.#scratch.path,
      flags: ['--alerts.gc-interval=300ms', '--history.max-size=4MiB'],
    }
  }

  async #start(): Promise<AlertRouter | undefined> {
    const options = await this.#configure()
    this.#directorySize = sizeOf(dataDirectory('tocsin', options.directory))
    if (this.#directorySize > maxDirectorySize) {
      this.#oversizedDirectories.push(`${this.#directorySize} bytes after ${this.#notifications.life} kills`)
    }
    const start = Date.now()
    try {
      const router = await startRouter('tocsin', options)
      this.#readLog(router.process)
      this.#slowestStart = Math.max(this.#slowestStart, Date.now() - start)
      return router
    } catch (error) {
      this.#failedStarts.push(error instanceof Error ? error.message : String(error))
      this.#notifications.killed(Date.now())
      return undefined
    }
  }

  /** Collects the complaints of a process when it has ended. */
  #readLog(process: AlertRouter['process']): void {
    void process.exited.then(() => {
      const lines = process.output().split('\n')
      this.#complaints.push(...lines.filter((line) => line !== '' && !/level=(?:INFO|DEBUG)/.test(line)))
    })
  }

  #kill(process: AlertRouter['process']): void {
    process.signal('SIGKILL')
    this.#notifications.killed(Date.now())
  }

  /** Compares the server's state with what was acknowledged. */
  async #check(router: AlertRouter): Promise<void> {
    const { groups } = (await router.get('/api/tocsin/v1/groups')) as { readonly groups: readonly ListedGroup[] }
    for (const each of this.#notifications.lostLogEntries(groups)) this.#lostLogEntries.add(each)
    const alerts = (await router.get('/api/v2/alerts')) as readonly { readonly labels: { readonly n: string } }[]
    for (const each of this.#alerts.lost(new Set(alerts.map(({ labels }) => labels.n)))) this.#lostAlerts.add(each)
    const silences = (await router.get('/api/v2/silences')) as readonly ListedSilence[]
    for (const each of this.#silences.lost(silences)) this.#lostSilences.add(each)
  }

  /** Posts alerts and silences, one request after the other, until the process ends. */
  async #load(router: AlertRouter): Promise<void> {
    const send = async (method: 'POST' | 'DELETE', path: string, body?: unknown): Promise<string | undefined> => {
      const headers = { 'content-type': 'application/json' }
      const request = { method, headers, body: JSON.stringify(body) ?? null }
      const response = await fetch(router.url + path, request).catch(() => undefined)
      return response?.status === 200 ? response.text().catch(() => undefined) : undefined
    }
    for (let i = 0; router.process.running; i++) {
      const request = this.#alerts.next(Date.now())
      const sent = request.map(postable)
      const sentAt = Date.now()
      const response = await send('POST', '/api/v2/alerts', sent)
      if (response !== undefined) {
        this.#alerts.acknowledge(request, sent, Date.now())
        this.#notifications.answered(sentAt)
      }
      if (i % 4 === 0) await this.#silences.next(send)
      await sleep(15)
    }
  }
}

function sizeOf(directory: string): number {
  if (!existsSync(directory)) return 0
  return readdirSync(directory).reduce((sum, name) => sum + statSync(join(directory, name)).size, 0)
}

if (import.meta.main) {
  const { values } = parseArgs({ options: { seconds: { type: 'string' }, kills: { type: 'string' } } })
  const report = await crashRun({
    ...(values.seconds !== undefined && { seconds: Number(values.seconds) }),
    ...(values.kills !== undefined && { kills: Number(values.kills) }),
    onProgress: (current) => {
      const counts = Object.entries(current).map(([name, value]) => `${name} ${value.length ?? value}`)
      process.stderr.write(`${counts.join(', ')}\n`)
    },
  })
  process.stdout.write(`${JSON.stringify(report, undefined, 2)}\n`)
}
