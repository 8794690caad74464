import { expect, test } from 'vitest'
import { takeReportedBugs } from '../../../test/support/reported-bugs.ts'
import { withScriptedServices } from '../../../test/support/scripted-services.ts'
import { reportBug } from '../../platform/bug-reports.ts'

test('a bug is a problem until 15 minutes after the last one', async () => {
  await using server = await withScriptedServices({ route: { receiver: 'a' }, receivers: [{ name: 'a' }] }, {})
  const problemsAt = async (second: number) => {
    await server.until(second)
    return (await server.call('GET', '/api/tocsin/v1/operation')).problems
  }
  expect(await problemsAt(0)).toEqual([])
  reportBug(new TypeError('hunter2'), 'a flush')
  const [problem] = await problemsAt(600)
  expect(problem).toMatchObject({ rule: 'TocsinInternalErrors', severity: 'warning' })
  expect(problem.detail).toMatch(/^a flush: TypeError at /)
  expect(problem.detail).not.toContain('hunter2')
  expect(await server.call('GET', '/metrics')).toContain('tocsin_problem{rule="TocsinInternalErrors"} 1\n')
  reportBug(new TypeError(), 'a flush')
  expect(await problemsAt(1499)).toHaveLength(1)
  expect(await problemsAt(1502)).toEqual([])
  expect(server.log.at(-1)).toMatch(/A problem has ended.*TocsinInternalErrors/)
  expect(takeReportedBugs()).toHaveLength(2)
})
