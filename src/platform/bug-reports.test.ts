import { connect } from 'node:net'
import { expect, test } from 'vitest'
import { takeReportedBugs } from '../../test/support/reported-bugs.ts'
import { reportBug, reportIfBug } from './bug-reports.ts'

async function thrownBy(code: () => unknown): Promise<Error> {
  return Promise.resolve()
    .then(code)
    .then(
      () => expect.unreachable(),
      (error) => error,
    )
}

const recurse = (): number => recurse() + 1

test.each([
  ['TypeError', () => JSON.parse('null').hunter2],
  ['SyntaxError', () => JSON.parse('hunter2')],
  ['SyntaxError', () => BigInt('1\n    at hunter2')],
  ['RangeError', () => new Date('hunter2').toISOString()],
  ['TypeError [ERR_INVALID_ARG_TYPE]', () => Buffer.alloc('hunter2' as never)],
])('a %s is reported with its frames, and without its message', async (name, code) => {
  const text = reportIfBug(await thrownBy(code), 'test')
  const [{ stack } = { stack: '' }] = takeReportedBugs()
  expect(stack.split('\n')[0]).toBe(name)
  expect(stack).toContain('bug-reports.test.ts')
  expect(text + stack).not.toContain('hunter2')
})

test.each([
  ['an invalid URL', () => new URL('http://')],
  ['an invalid port', () => connect(70_000, '127.0.0.1')],
  ['input that is nested too deeply', recurse],
  ['input that is too large', () => 'x'.repeat(2 ** 30)],
  ['an ordinary failure', () => Promise.reject(new Error('connection refused'))],
])('%s is no bug, and keeps its message', async (_, code) => {
  const error = await thrownBy(code)
  expect(reportIfBug(error, 'test')).toBe(error.message)
  expect(takeReportedBugs()).toEqual([])
})

test('where nothing should be thrown, any error is reported', () => {
  reportBug(new Error('hunter2'), 'test')
  expect(takeReportedBugs()).toEqual([{ where: 'test', stack: expect.stringMatching(/^Error\nat /) }])
})
