// Runs the files of `tocsin test`.

import { writeFile } from 'node:fs/promises'
import { resolve } from 'node:path'
import type { Config } from '../../../alerting/config/config.ts'
import { type LoadOptions, loadWithoutCredentials } from '../../../alerting/config/load-config.ts'
import { CommandLineError } from '../../../platform/command-line/command-line.ts'
import { ConfigError } from '../../../platform/schema/config-error.ts'
import { decodeWithContext, readConfigText } from '../../../platform/schema/decode-text.ts'
import { checkSpelling } from './check-spelling.ts'
import { checkEvents, checkExpectations } from './check-test.ts'
import type { Coverage } from './coverage.ts'
import type { PlayOptions } from './play-test.ts'
import { type RemovedExpectation, recordExpectations, removedExpectations } from './record-expectations.ts'
import { runConfigTest, type TestResult } from './run-config-test.ts'
import { type ConfigTest, testFile } from './test-file-schema.ts'

/** The results of the tests in one file. */
export interface FileResult {
  readonly file: string
  readonly results: readonly TestResult[]
  /** The mistakes in the file or in its configurations, because of which no test has run. */
  readonly error?: ConfigError
}

export interface TestRunnerOptions extends Pick<LoadOptions, 'mode' | 'environment' | 'clock'> {
  /** Whether to write the expectations that hold into each file, before its tests run. */
  readonly isRecording: boolean
  readonly coverage: Coverage | undefined
  /** Called when a file has been rewritten. */
  readonly onRecorded: (file: string, removed: readonly RemovedExpectation[]) => void
  /** Called after each test, with the number of tests in its file. */
  readonly onProgress: (progress: { readonly file: string; readonly done: number; readonly total: number }) => void
}

/** Loads each configuration once, however many tests use it. */
export class TestRunner {
  readonly #options: TestRunnerOptions
  readonly #configs = new Map<string, Config>()

  constructor(options: TestRunnerOptions) {
    this.#options = options
  }

  async run(file: string): Promise<FileResult> {
    try {
      let text = readConfigText(file, 'the path')
      if (this.#options.isRecording) {
        const results = await this.#runTests({ file, text }, 'record')
        text = recordExpectations(text, results)
        await writeFile(file, text).catch((error: Error) => {
          throw new CommandLineError(`--record cannot write the test file: ${error.message}`)
        })
        this.#options.onRecorded(file, removedExpectations(results))
      }
      return { file, results: await this.#runTests({ file, text }, 'verify') }
    } catch (error) {
      if (error instanceof ConfigError) return { file, results: [], error }
      throw error
    }
  }

  async #runTests(
    source: { readonly file: string; readonly text: string },
    purpose: 'record' | 'verify',
  ): Promise<readonly TestResult[]> {
    // A configuration that is named by mistake has secrets.
    const isPublic = /^\s*config_file:/m.test(source.text) && !/^\s*(?:global|receivers):/m.test(source.text)
    const { value, context } = decodeWithContext(testFile, { ...source, isPublic })
    const runs: { readonly test: ConfigTest; readonly configs: PlayOptions['configs'] }[] = []
    for (const test of value.tests) {
      const configs: [Config, ...Config[]] = [await this.#load(value.configFile, value.overlayFile)]
      for (const { configFile } of test.reloads) configs.push(await this.#load(configFile, value.overlayFile))
      for (const mistake of checkEvents(test, configs, value.start)) context.reportAt(...mistake)
      const mistakes =
        purpose === 'verify' ? [...checkExpectations(test, configs), ...checkSpelling(test, configs)] : []
      for (const mistake of mistakes) context.reportAt(...mistake)
      runs.push({ test, configs })
    }
    if (context.diagnostics.problemCount > 0) throw new ConfigError(context.diagnostics.problems)
    const coverage = purpose === 'verify' ? this.#options.coverage : undefined
    const results: TestResult[] = []
    for (const { test, configs } of runs) {
      results.push(
        await runConfigTest(test, { start: value.start, configs, coverage, lineOf: (part) => context.lineOf(part) }),
      )
      this.#options.onProgress({ file: source.file, done: results.length, total: runs.length })
    }
    return results
  }

  async #load(file: string, overlayFile: string): Promise<Config> {
    const key = `${resolve(file)}\0${overlayFile && resolve(overlayFile)}`
    const known = this.#configs.get(key)
    if (known !== undefined) return known
    const loaded = await loadWithoutCredentials(file, { ...this.#options, overlayFile })
    this.#configs.set(key, loaded.config)
    this.#options.coverage?.add(loaded)
    return loaded.config
  }
}
