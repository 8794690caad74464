// Sums up a CPU profile of V8 (Profiler.Profile of the Chrome DevTools Protocol) by source file.

import { existsSync, readFileSync } from 'node:fs'
import { SourceMap, type SourceMapPayload } from 'node:module'
import { basename } from 'node:path'
import { fileURLToPath } from 'node:url'

/** Times in microseconds, by the clock of process.hrtime. */
export interface CpuProfile {
  readonly startTime: number
  readonly nodes: readonly ProfileNode[]
  /** The id of the node that was running at each sample. */
  readonly samples: readonly number[]
  /** The time between each sample and the one before it. */
  readonly timeDeltas: readonly number[]
}

interface ProfileNode {
  readonly id: number
  readonly callFrame: CallFrame
  readonly children?: readonly number[]
}

/** Where a function begins. Lines and columns count from 0. Native functions have no URL. */
interface CallFrame {
  readonly functionName: string
  readonly url: string
  readonly lineNumber: number
  readonly columnNumber: number
}

/** A period, on the clock of the profile. */
export interface Span {
  readonly from: number
  readonly to: number
}

const nativeCode = 'the kernel and other native code'

/** V8's names for work outside of any file. */
const byFunction: ReadonlyMap<string, string> = new Map([
  ['(garbage collector)', 'garbage collection in the main thread'],
  ['(program)', nativeCode],
])

/** The modules of Node.js that read, compile and link modules. */
const loader = /^node:internal\/(?:modules|bootstrap|process\/pre_execution)\b/

/** A function in a profile, with the functions that it has called. */
export interface Call {
  readonly name: string
  /** A file below src, an npm package, or Node.js. Native functions belong to the part of their caller. */
  readonly part: string
  /** Microseconds in the function itself. */
  readonly self: number
  /** Microseconds in the function and in those that it has called. */
  readonly total: number
  readonly calls: readonly Call[]
}

/** Returns all calls that took time within the spans, without the time in which the thread was idle. */
export function callTree(profile: CpuProfile, spans: readonly Span[]): Call {
  const sources = new Sources()
  const times = selfTimes(profile, spans)
  const byId = new Map(profile.nodes.map((node) => [node.id, node]))
  const visit = ({ id, callFrame, children = [] }: ProfileNode, callersPart: string): Call => {
    const name = callFrame.functionName
    const part = byFunction.get(name) ?? sources.partOf(callFrame) ?? callersPart
    const calls = children.map((child) => visit(byId.get(child) as ProfileNode, part)).filter(({ total }) => total > 0)
    const self = name === '(idle)' ? 0 : (times.get(id) ?? 0)
    return { name, part, self, total: calls.reduce((sum, { total }) => sum + total, self), calls }
  }
  return visit(profile.nodes[0] as ProfileNode, nativeCode) // every profile begins with its root
}

/** Microseconds of CPU time by part. */
export function workByPart(profile: CpuProfile, spans: readonly Span[]): Map<string, number> {
  const work = new Map<string, number>()
  const all = [callTree(profile, spans)]
  for (const { part, self, calls } of all) {
    if (self > 0) work.set(part, (work.get(part) ?? 0) + self)
    all.push(...calls)
  }
  return work
}

/** Microseconds within the spans, by the id of the node that was running. */
function selfTimes(
  { samples, timeDeltas, startTime }: CpuProfile,
  spans: readonly Span[],
): ReadonlyMap<number, number> {
  const times = new Map<number, number>()
  let at = startTime
  for (const [index, id] of samples.entries()) {
    const took = timeDeltas[index] ?? 0
    at += took
    if (spans.some(({ from, to }) => at >= from && at <= to)) times.set(id, (times.get(id) ?? 0) + took)
  }
  return times
}

/** Finds the source file of a bundled function in the bundle's source map. */
class Sources {
  readonly #maps = new Map<string, SourceMap | undefined>()

  partOf({ url, lineNumber, columnNumber }: CallFrame): string | undefined {
    if (url === '') return undefined
    if (loader.test(url)) return 'Node.js: loading modules'
    if (!url.startsWith('file:')) return 'Node.js: HTTP, streams, files'
    const path = fileURLToPath(url)
    const entry = this.#mapOf(path)?.findEntry(lineNumber, columnNumber)
    return partOfPath(entry !== undefined && 'originalSource' in entry ? entry.originalSource : path)
  }

  #mapOf(path: string): SourceMap | undefined {
    if (!this.#maps.has(path)) this.#maps.set(path, readMap(`${path}.map`))
    return this.#maps.get(path)
  }
}

function readMap(path: string): SourceMap | undefined {
  if (!existsSync(path)) return undefined
  return new SourceMap(JSON.parse(readFileSync(path, 'utf8')) as SourceMapPayload)
}

function partOfPath(path: string): string {
  const [, fromPackage] = /.*\bnode_modules\/((?:@[^/]+\/)?[^/]+)/.exec(path) ?? []
  if (fromPackage !== undefined) return `npm: ${fromPackage}`
  return /(?:^|\/)src\/(.+)$/.exec(path)?.[1] ?? `the bundle's ${basename(path)}`
}
