// Starts real servers that can be the engine of a cluster: Redis and Valkey.

import assert from 'node:assert/strict'
import { join } from 'node:path'
import type { ScratchDirectory } from '../scratch-directory.ts'
import { type ChildProcess, run, startProcess } from './child-process.ts'
import { findProgram } from './find-program.ts'
import { freePort } from './free-port.ts'

export interface RedisServer extends AsyncDisposable {
  readonly port: number
  readonly process: ChildProcess
  /** Runs a command with the server's own client, and returns its output. */
  command(...parameters: readonly string[]): Promise<string>
}

/** The programs that can be an engine. Both speak the same protocol, and have the same flags. */
export const engines = ['redis', 'valkey'] as const

export type Engine = (typeof engines)[number]

export interface RedisServerOptions {
  /** By default, Redis. */
  readonly engine?: Engine
  /** By default, a free port. */
  readonly port?: number
  /** More flags of the server. */
  readonly flags?: readonly string[]
}

/** Resolves when the server accepts connections. It keeps nothing on disk, unless the flags say otherwise. */
export async function startRedisServer(
  scratch: ScratchDirectory,
  { engine = 'redis', port: wanted, flags = [] }: RedisServerOptions = {},
): Promise<RedisServer> {
  const port = wanted ?? (await freePort())
  const program = engineProgram(engine)
  const process = startProcess([
    program,
    '--port',
    `${port}`,
    '--bind',
    '127.0.0.1',
    '--dir',
    scratch.path,
    '--save',
    '',
    '--appendonly',
    'no',
    ...flags,
  ])
  await process.printed(/eady to accept connections/)
  return {
    port,
    process,
    async command(...parameters) {
      const { code, stdout, stderr } = await run([program.replace(/server$/, 'cli'), '-p', `${port}`, ...parameters])
      assert.deepEqual({ code, stderr }, { code: 0, stderr: '' })
      return stdout.trim()
    },
    [Symbol.asyncDispose]: () => process[Symbol.asyncDispose](),
  }
}

/**
 * Returns the program of a server: the one that redis.sh has unpacked, or else the one on the PATH. Undefined if there
 * is none.
 */
export function findEngine(engine: Engine): string | undefined {
  const unpacked = join(import.meta.dirname, `../../../.peers/${engine}/usr/bin/${engine}-server`)
  return findProgram([[unpacked], [`${engine}-server`]], '7.0')?.[0]
}

/** Returns the program of a server. Throws if it is missing. */
export function engineProgram(engine: Engine): string {
  const program = findEngine(engine)
  if (program !== undefined) return program
  throw new Error(
    `missing: ${engine}-server. Run test/support/processes/redis.sh, which says why it cannot be had here.`,
  )
}
