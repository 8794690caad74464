// Previews a receiver of a server or of a file, and prints the result, once or whenever it changes.

import { writeFile } from 'node:fs/promises'
import { type LoadOptions, loadWithoutCredentials } from '../../../alerting/config/load-config.ts'
import type { WireHistoryEntry } from '../../../features/history/schema.ts'
import { NoSuchReceiverError, previewReceiver } from '../../../features/simulation/preview/preview-receiver.ts'
import type { WirePreview } from '../../../features/simulation/preview/schema.ts'
import { entriesPerPage, type HistorySource } from '../../../features/simulation/replay/history-source.ts'
import { errorMessage } from '../../../model/error-message.ts'
import { formatMatchers, type Matcher } from '../../../model/matchers/matcher.ts'
import { type Instant, second } from '../../../model/time/instant.ts'
import { CommandLineError } from '../../../platform/command-line/command-line.ts'
import { type Clock, pause, SystemClock } from '../../../platform/event-loop/clock.ts'
import { ConfigError } from '../../../platform/schema/config-error.ts'
import { type ApiClient, ApiError, NoTocsinError } from '../client/api-client.ts'
import type { CliIo } from '../command.ts'
import { jsonLine } from '../output/output-format.ts'
import { markOf } from '../output/terminal.ts'
import { previewPage, previewText } from './preview-report.ts'
import { serverHistory } from './server-history.ts'

export interface RunPreviewOptions extends Pick<LoadOptions, 'mode' | 'environment' | 'overlayFile'> {
  readonly receiver: string
  readonly matchers: readonly Matcher[]
  /** If this is '', the configuration is that of the server. */
  readonly configFile: string
  /** Whether the alerts for a file come from the server. */
  readonly hasServer: boolean
  readonly connect: () => Promise<ApiClient>
  /** What the links for a file begin with. */
  readonly externalURL: string
  readonly output: string
  /** '' for none. */
  readonly htmlFile: string
  readonly isWatching: boolean
}

/** Resolves with the exit code: 1 if a template has failed. While it is watching, it does not resolve. */
export async function runPreview(options: RunPreviewOptions, io: CliIo): Promise<number> {
  const clock = new SystemClock()
  const load = options.configFile === '' ? () => fromServer(options) : await fromFile(options, clock, io)
  if (!options.isWatching) return print(await load(), options, io)
  // Loading again also notices new template files, and editors that replace a file.
  for (let shown = ''; ; await pause(clock, second)) {
    const result = await load().catch((error) =>
      error instanceof ConfigError ? error.withLines() : errorMessage(error),
    )
    if (JSON.stringify(result) === shown) continue
    shown = JSON.stringify(result)
    if (io.terminals?.stdout) io.stdout(markOf('clearScreen'))
    if (typeof result === 'string') io.stderr(`${result}\n`)
    else await print(result, options, io)
    io.stderr(`Watching ${options.configFile} and its templates. Press Ctrl+C to stop.\n`)
  }
}

async function fromServer({ connect, receiver, matchers }: RunPreviewOptions): Promise<WirePreview> {
  await using api = await connect()
  const query = [
    ['receiver', receiver],
    ['matchers', formatMatchers(matchers)],
  ] as const
  return await api.get<WirePreview>('api/tocsin/v1/receivers/preview', { key: 'cases' }, query)
}

/** The alerts and the time stay the same for all calls of the result, so that only an edit changes the preview. */
async function fromFile(options: RunPreviewOptions, clock: Clock, io: CliIo): Promise<() => Promise<WirePreview>> {
  const now = clock.now()
  const server = options.hasServer ? await copyOfServer(await options.connect(), now, io) : undefined
  return async () => {
    const { config } = await loadWithoutCredentials(options.configFile, { ...options, clock })
    return previewReceiver({ ...options, config, server, now }, options.externalURL).catch((error) => {
      throw error instanceof NoSuchReceiverError ? new CommandLineError(error.message) : error
    })
  }
}

async function copyOfServer(api: ApiClient, now: Instant, io: CliIo): Promise<HistorySource> {
  await using server = await serverHistory(api, now)
  const current = await Array.fromAsync(server.current?.() ?? [])
  const entries: WireHistoryEntry[] = []
  try {
    for await (const entry of server.entries({ kinds: ['alert firing'], from: 0, to: now }))
      if (entries.push(entry) === 4 * entriesPerPage) break
  } catch (error) {
    // An Alertmanager has no history, and that of a Tocsin may be off.
    if (!(error instanceof ApiError) || error.status !== 404) throw error
    if (error instanceof NoTocsinError) io.stderr(`${error.message}\n`)
  }
  return {
    async *current() {
      yield* current
    },
    async *entries() {
      yield* entries
    },
  }
}

async function print(preview: WirePreview, { output, htmlFile }: RunPreviewOptions, io: CliIo): Promise<number> {
  if (htmlFile !== '')
    await writeFile(htmlFile, previewPage(preview)).catch((error) => {
      throw new CommandLineError(`--html: ${errorMessage(error)}`)
    })
  io.stdout(output === 'json' ? jsonLine(preview) : previewText(preview, { hasHtml: output === 'extended' }))
  return Number(preview.cases.some(({ messages }) => messages.some(({ error }) => error !== undefined)))
}
