import { expect, test } from 'vitest'
import {
  accepted,
  db1,
  db1Resolved,
  db2,
  entryWith,
  failed,
  flushOf,
  hook,
  setUpLoops,
} from '../../../../test/support/delivery-examples.ts'
import { minute } from '../../../model/time/instant.ts'

const mail = { integration: hook, notification: flushOf([db1]), progress: { done: ['ops@'], deferred: ['dba@'] } }

test('the remainder of a mail is sent although the log lists the mail, and leaves the log as it is', async () => {
  const { loops, notificationLog } = setUpLoops()
  await notificationLog.importEntries([entryWith([db1])])
  expect(await loops.deliverRemainder(mail).result).toEqual(accepted)
  expect([...notificationLog.entries()]).toEqual([entryWith([db1])])
})

test('the remainder of a mail has the current state of its alerts, but no alert that has joined since', async () => {
  const { loops, attempts } = setUpLoops([], { refresh: () => flushOf([db1Resolved, db2]) })
  await loops.deliverRemainder(mail).result
  expect(attempts).toEqual(['0 -db-1'])
})

test('the remainder of a mail gets one attempt, whose failure is left to the caller to report', async () => {
  const { loops, clock, attempts, eventsOf } = setUpLoops([failed])
  const failures = eventsOf('notification failed')
  expect(await loops.deliverRemainder(mail).result).toEqual(failed)
  await clock.advance(minute)
  expect([attempts, failures]).toEqual([['0 db-1'], []])
})
