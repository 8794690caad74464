// Finds files of this package by the location of this module. That location is src/platform/ in the sources, and dist/
// in the build. No other module may use its own location, because the build puts most modules into one file.

/** Where the entry points are, and their extension. */
const [entries, extension] = import.meta.url.endsWith('.ts') ? ['../', 'ts'] : ['./', 'js']

/**
 * Returns the URL of a file of this package.
 * @param path relative to the package root
 */
export function packageFile(path: string): URL {
  return new URL(`${entries}../${path}`, import.meta.url)
}

/** The module that worker threads run: src/worker.ts, or the file that the build makes of it. */
export const workerFile = new URL(`${entries}worker.${extension}`, import.meta.url)

/** Like `workerFile`, for the thread that has the databases. */
export const diskWorkerFile = new URL(`${entries}disk-worker.${extension}`, import.meta.url)

/** Like `workerFile`, for the processes that simulate configurations. */
export const simulationWorkerFile = new URL(`${entries}simulation-worker.${extension}`, import.meta.url)

/** The file with Tocsin's version. The build has its own, because `git pull` changes that of the package. */
export const manifestFile =
  extension === 'ts' ? packageFile('package.json') : new URL(`${entries}package.json`, import.meta.url)
