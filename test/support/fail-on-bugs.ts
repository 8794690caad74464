// Vitest runs this before each test file. Tocsin catches unexpected exceptions and goes on, so a test could otherwise
// pass in spite of them.

import { afterAll, afterEach } from 'vitest'
import { takeReportedBugs } from './reported-bugs.ts'

function failOnBugs(): void {
  const [first] = takeReportedBugs()
  if (first !== undefined) throw new Error(`a bug was reported in ${first.where}: ${first.stack}`)
}

afterEach(failOnBugs)
afterAll(failOnBugs)
