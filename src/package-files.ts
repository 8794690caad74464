// Finds files of this package by the location of this module. That location is one level below the package root, both in src/ and in dist/.
// No other module may use its own location, because the build puts most modules into one file.

/**
 * Returns the URL of a file of this package.
 * @param path relative to the package root
 */
export function packageFile(path: string): URL {
  return new URL(`../${path}`, import.meta.url)
}

const extension = import.meta.url.endsWith('.ts') ? 'ts' : 'js'

/** The module that worker threads run: src/worker.ts, or the file that the build makes of it. */
export const workerFile = new URL(`./worker.${extension}`, import.meta.url)

/** Like `workerFile`, for the processes that simulate configurations. */
export const simulationWorkerFile = new URL(`./simulation-worker.${extension}`, import.meta.url)
