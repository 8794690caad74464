// The version of Tocsin, and the version of Alertmanager that it is compatible with.

import { readFileSync } from 'node:fs'
import { manifestFile } from './package-files.ts'

/** The build information that /api/v2/status, the metrics and --version show. */
export interface BuildInfo {
  /** The version of Tocsin, from package.json. */
  readonly version: string
  /**
   * The version of Alertmanager whose behaviour, flags and API Tocsin implements. /api/v2/status reports this version
   * as its own.
   */
  readonly compatibleWith: string
  /** The version of Node.js, such as `node26.15.1`. Alertmanager reports the version of Go in the same place. */
  readonly runtime: string
  /** Go's name of the operating system, as in Alertmanager's labels: linux, darwin, windows. */
  readonly os: string
  /** Go's name of the architecture: amd64, arm64. */
  readonly architecture: string
}

/** The version of Alertmanager that this version of Tocsin is compatible with. */
export const compatibleWith = '0.35.1'

/**
 * Returns the build information of this process. Reads Tocsin's version from package.json.
 * @throws Error when package.json is missing or has no version
 */
export function readBuildInfo(): BuildInfo {
  const manifest: unknown = JSON.parse(readFileSync(manifestFile, 'utf8'))
  const version = (manifest as { readonly version?: unknown }).version
  if (typeof version !== 'string') throw new Error('package.json beside this program has no version')
  return {
    version,
    compatibleWith,
    runtime: `node${process.versions.node}`,
    os: process.platform === 'win32' ? 'windows' : process.platform,
    architecture: process.arch === 'x64' ? 'amd64' : process.arch,
  }
}

/**
 * Returns the output of --version, in Alertmanager's format.
 * @param program the name by which the program was called. Install scripts read the first line of `alertmanager` and
 * `amtool`.
 */
export function describeBuild(build: BuildInfo, program = 'tocsin'): string {
  const { version, compatibleWith, runtime, os, architecture } = build
  const names =
    program === 'tocsin'
      ? [`tocsin, version ${version} (compatible with Alertmanager ${compatibleWith})`]
      : [
          `${program}, version ${compatibleWith} (branch: HEAD, revision: tocsin)`,
          `  program:          Tocsin ${version}`,
        ]
  return [...names, `  runtime:          ${runtime}`, `  platform:         ${os}/${architecture}`].join('\n')
}
