import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { hour, minute } from '../../model/time/instant.ts'
import type { DeferredOutcome, MailResult } from '../mail.ts'
import { DeferredMails, maxDeferredMails } from './deferred-mails.ts'

const mail = { conversation: 'group', from: 'from@x', to: ['a@x', 'b@x'], data: [] }
const later: MailResult = { sent: false, retry: true, error: '450' }

/** Defers a mail whose retries have these results. The last one is repeated. */
function deferred(...results: MailResult[]) {
  const clock = new ManualClock()
  const outcomes: DeferredOutcome[] = []
  const attempts: string[] = []
  const mails = new DeferredMails(clock, (outcome) => outcomes.push(outcome))
  mails.add(mail, async ({ to }) => results[Math.min(attempts.push(to.join()), results.length) - 1] as MailResult)
  return { clock, mails, outcomes, attempts }
}

const refusing = (isPermanent: boolean): MailResult => ({
  sent: true,
  refusals: [{ recipient: 'b@x', isPermanent, error: 'no' }],
})
const [a, b] = [{ recipients: ['a@x'] }, { recipients: ['b@x'] }]

test.each<[string, MailResult[], string[], object[]]>([
  ['one recipient after the other', [later, refusing(false), { sent: true }], ['a@x,b@x', 'a@x,b@x', 'b@x'], [a, b]],
  ['a permanent refusal of one', [refusing(true)], ['a@x,b@x'], [a, { ...b, error: 'no' }]],
  [
    'a permanent refusal of all',
    [{ sent: false, retry: false, error: 'no' }],
    ['a@x,b@x'],
    [
      { ...a, error: 'no' },
      { ...b, error: 'no' },
    ],
  ],
])('%s', async (_, results, expectedAttempts, expectedOutcomes) => {
  const { clock, outcomes, attempts } = deferred(...results)
  await clock.advance(2 * hour)
  expect(attempts).toEqual(expectedAttempts)
  expect(outcomes).toEqual(expectedOutcomes)
})

test('a mail is given up after an hour', async () => {
  const { clock, outcomes, attempts } = deferred(later)
  await clock.advance(59 * minute)
  expect(outcomes).toEqual([])
  await clock.advance(hour)
  expect(outcomes).toEqual([
    { ...a, error: '450' },
    { ...b, error: '450' },
  ])
  expect(attempts.length).toBeLessThan(40)
})

test('a mail that waits at shutdown is no longer retried', async () => {
  const { clock, mails, outcomes, attempts } = deferred(later)
  mails.stop()
  await clock.advance(hour)
  expect(outcomes).toEqual([])
  expect(attempts).toEqual([])
})

test('the number and the size of the mails are limited', () => {
  const { mails } = deferred(later)
  const add = (bytes: number) => mails.add({ ...mail, data: [new Uint8Array(bytes)] }, async () => later)
  expect([add(9 << 20), add(9 << 20)]).toEqual([true, false])
  expect(Array.from({ length: maxDeferredMails }, () => add(1)).filter((isAdded) => !isAdded)).toHaveLength(2)
})

test('a recipient gets the mails of a conversation in their order, and another conversation does not wait', async () => {
  const clock = new ManualClock()
  const mails = new DeferredMails(clock, () => undefined)
  const arrived: string[] = []
  const start = clock.now()
  const add = (name: string, conversation: string, refusedFor: number) =>
    mails.add({ ...mail, conversation }, async ({ to }) => {
      const isRefused = to.includes('b@x') && clock.now() < start + refusedFor
      arrived.push(...to.filter((each) => !isRefused || each !== 'b@x').map((each) => `${name} ${each}`))
      return isRefused ? refusing(false) : { sent: true }
    })
  add('firing', 'group', 5 * minute)
  await clock.advance(minute)
  expect(mails.waitingAmong(mail)).toEqual(['b@x'])
  add('resolved', 'group', 0)
  add('other', 'other group', 0)
  await clock.advance(hour)
  expect(arrived).toEqual(['firing a@x', 'resolved a@x', 'other a@x', 'other b@x', 'firing b@x', 'resolved b@x'])
  expect(mails.waitingAmong(mail)).toEqual([])
})
