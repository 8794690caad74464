// `silence import`: creates silences from the output of `silence query --output=json`.

import type { WireSilence } from '../../../api/v2/schema.ts'
import { encodingProblem } from '../../../formats/byte-order-mark.ts'
import { isJsonObject } from '../../../formats/go/json-object.ts'
import { CommandLineError } from '../../../platform/command-line/command-line.ts'
import { number, toggle } from '../../../platform/command-line/flag-kinds.ts'
import { SystemClock } from '../../../platform/event-loop/clock.ts'
import { readFileKeepingBytes } from '../../../platform/read-text-file.ts'
import { type ApiClient, ApiError, connect } from '../client/api-client.ts'
import { type CliIo, defineCommand } from '../command.ts'
import { jsonLine } from '../output/output-format.ts'
import { showProgress } from '../output/terminal.ts'
import { postable } from './silence-update.ts'

export const silenceImport = defineCommand({
  name: 'import',
  summary: 'Create silences from a JSON file or standard input, and print their ids.',
  details: `  tocsin silence query -o json --alertmanager.url=http://old:9093 > silences.json
  tocsin silence import silences.json

If an id already exists, that silence is updated. Expired silences are skipped. If any silence is invalid, none are imported.
Only the server knows its limits and policy: if it rejects a silence, the others are still imported.`,
  operandName: 'file',
  maxOperands: 1,
  flags: {
    force: toggle({ short: 'f', help: 'Create new silences even if their ids already exist.' }),
    worker: number({ short: 'w', default: '8', whole: true, help: 'Maximum number of concurrent requests.' }),
  },
  run: async ({ flags, operands: [file], io, asksForJson }) => {
    const all = parseSilences(await readInput(file, io))
    const problems = await findInvalid(all)
    // A backup is usually older than some of its silences.
    const canLeaveOut = problems.length < all.length
    const { ended = [], invalid = [] } = Object.groupBy(problems, ({ hasEnded }) =>
      hasEnded && canLeaveOut ? 'ended' : 'invalid',
    )
    if (invalid.length > 0) {
      for (const { position, id = '', advice } of invalid)
        io.stderr(`Error in silence ${position}, id='${id}': ${advice}\n`)
      if (asksForJson) io.stdout(jsonLine(invalid.map(({ id, error }) => ({ id, error }))))
      throw new CommandLineError(
        `couldn't import ${invalid.length} out of ${all.length} silences, so none was imported: correct or remove them`,
      )
    }
    for (const { position, id = '' } of ended) io.stderr(`Silence ${position}, id='${id}' has ended, and is left out\n`)
    const leftOut = new Set(ended.map(({ position }) => position))
    const silences = all.filter((_, index) => !leftOut.has(index + 1))
    const waiting = silences.values()
    await using api = await connect({ flags, io })
    const results: ImportResult[] = []
    const work = async (): Promise<void> => {
      for (const silence of waiting) {
        const result = await importSilence(flags.force ? withoutId(silence) : silence, api).then(
          (silenceID) => ({ silenceID }),
          failureOf,
        )
        results.push({ id: silence.id, ...result })
        showProgress(io, '')
        if ('error' in result) io.stderr(`Error adding silence id='${silence.id ?? ''}': ${result.error}\n`)
        else if (!asksForJson) io.stdout(`${result.silenceID}\n`)
        showProgress(io, `${results.length} of ${silences.length} silences`)
      }
    }
    await Promise.all(Array.from({ length: Math.max(flags.worker, 1) }, work))
    showProgress(io, '')
    if (asksForJson) io.stdout(jsonLine(results))
    const failures = results.filter((result) => 'error' in result).length
    if (failures > 0) throw new CommandLineError(`couldn't import ${failures} out of ${silences.length} silences`)
    return 0
  },
})

/** A silence in the file. Its fields may have any type until `findInvalid` has checked them. */
type ImportedSilence = Partial<WireSilence>

/** The id that a silence has in the file, with its id on the server or the reason why it was not imported. */
type ImportResult = { readonly id: string | undefined } & ({ readonly silenceID: string } | { readonly error: string })

interface InvalidSilence {
  /** Its place in the file, from 1, because a silence need not have an id. */
  readonly position: number
  readonly id: string | undefined
  readonly error: string
  /** The error for a person. Scripts read `error`. */
  readonly advice: string
  readonly hasEnded: boolean
}

async function findInvalid(silences: readonly ImportedSilence[]): Promise<readonly InvalidSilence[]> {
  // The rules of the server are loaded late, so that other commands start without them.
  const { describeInvalidFields, findSilenceRefusal } = await import('../find-silence-refusal.ts')
  const { endsInPast } = await import('../../../alerting/silences/silence-rules.ts')
  const now = new SystemClock().now()
  return silences.flatMap((silence, index) => {
    const error = findSilenceRefusal(silence, now)
    if (error === undefined) return []
    const advice = describeInvalidFields(silence).join('; ') || error
    return [{ position: index + 1, id: silence.id, error, advice, hasEnded: error === endsInPast }]
  })
}

function failureOf(error: unknown): { readonly error: string } {
  if (error instanceof CommandLineError) return { error: error.message }
  throw error
}

async function readInput(file: string | undefined, io: CliIo): Promise<string> {
  const text = file === undefined ? ((await io.readStdin()) ?? '') : await readSilenceFile(file)
  const problem = encodingProblem(text)
  if (problem)
    io.stderr(`warning: ${problem}, also in matchers. Expire those silences, and import the file as UTF-8.\n`)
  return text.toWellFormed()
}

function readSilenceFile(file: string): Promise<string> {
  return readFileKeepingBytes(file).catch((error: Error) => {
    throw new CommandLineError(`cannot read the file of silences: ${error.message}`)
  })
}

function parseSilences(text: string): readonly ImportedSilence[] {
  let parsed: unknown
  try {
    parsed = JSON.parse(text)
  } catch (error) {
    throw new CommandLineError(`couldn't unmarshal input data, is it JSON?: ${(error as Error).message}`)
  }
  if (Array.isArray(parsed) && parsed.every(isJsonObject)) return parsed.map(postable<ImportedSilence>)
  throw new CommandLineError('the input must be a list of silences, as `silence query --output=json` prints it')
}

/**
 * Creates or updates a silence on the server, and returns its id. If the server does not know the id in the file, the
 * silence gets a new one.
 */
async function importSilence(silence: ImportedSilence, api: ApiClient): Promise<string> {
  const post = async (body: object): Promise<string> =>
    (await api.post<{ readonly silenceID: string }>('api/v2/silences', body, { key: 'silenceID' })).silenceID
  try {
    // Without this field, an existing silence would keep options that the file does not have.
    return await post(silence.id ? { annotations: {}, ...silence } : silence)
  } catch (error) {
    if (error instanceof ApiError && error.status === 404) return post(withoutId(silence))
    throw error
  }
}

function withoutId({ id: _, ...silence }: ImportedSilence): ImportedSilence {
  return silence
}
