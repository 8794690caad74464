// Vitest's minimal reporter, which prints only failures, with progress and with the reasons for skipped tests.

import type { RunnerTask, RunnerTestFile } from 'vitest'
import { MinimalReporter, type TestModule, type TestSpecification } from 'vitest/node'

/** In milliseconds. */
const progressInterval = 10_000

export class ProgressReporter extends MinimalReporter {
  #modules: TestModule[] = []
  #timer: NodeJS.Timeout | undefined

  override onTestRunStart(specifications: readonly TestSpecification[]): void {
    super.onTestRunStart(specifications)
    this.#modules = []
    clearInterval(this.#timer)
    this.#timer = setInterval(() => {
      const failed = this.#modules.filter((module) => !module.ok()).length
      this.log(
        `${this.#modules.length} of ${specifications.length} files${failed > 0 ? `, ${failed} with failures` : ''}`,
      )
    }, progressInterval).unref()
  }

  override onTestModuleEnd(module: TestModule): void {
    super.onTestModuleEnd(module)
    this.#modules.push(module)
  }

  /** Vitest would count the tests that `npm test` leaves out as skipped. */
  override reportTestSummary(files: RunnerTestFile[], errors: unknown[], leakCount: number): void {
    clearInterval(this.#timer)
    const isSample = this.ctx.config.tagsFilter?.includes('!bulk') === true
    super.reportTestSummary(isSample ? withoutBulk(files) : files, errors, leakCount)
    const skipped = this.#modules
      .flatMap((module) => [...module.children.allTests('skipped')])
      .filter(({ tags }) => !isSample || !tags.includes('bulk'))
    for (const { name, description, skip } of this.ctx.config.tags) {
      const tests = skip ? skipped.filter(({ tags }) => tags.includes(name)) : []
      if (tests.length === 0) continue
      const paths = new Set(tests.map(({ module }) => module.relativeModuleId))
      this.log(`Skipped ${tests.length} of the tests for lack of ${description}\n    ${[...paths].sort().join(', ')}`)
    }
    if (isSample) this.log('These were the quick tests. `npm run test:all` runs all of them: see the README.')
  }
}

function withoutBulk<Task extends RunnerTask>(tasks: readonly Task[]): Task[] {
  return tasks
    .filter(({ tags }) => !tags?.includes('bulk'))
    .map((task) => ('tasks' in task ? { ...task, tasks: withoutBulk(task.tasks) } : task))
}
