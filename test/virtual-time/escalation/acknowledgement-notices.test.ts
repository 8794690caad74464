// What `send_acknowledged` sends after an outage of the chat, and that it opens no incident at a pager.

import { expect, test } from 'vitest'
import { ack, fire, unack } from '../../support/timeline/intervention-words.ts'
import { play, type Steps } from '../../support/timeline/schedule-timeline.ts'
import { receiverOrigin } from '../../support/timeline/timeline-case.ts'
import { config, crash, defaultTimings, receiver, webhook } from '../../support/timeline/timeline-words.ts'

const chat = { ...webhook('a'), send_acknowledged: true }

/** The chat is down from the first minute to the ninth. */
async function noticesAfterOutage(steps: Steps, receivers: readonly ReturnType<typeof webhook>[] = [chat]) {
  await using server = await play(
    {
      '0s': [fire('A', 'B')],
      '1m': [receiver('/a', { answers: 503 })],
      ...steps,
      '9m': [receiver('/a', { answers: 200 })],
      '30m': [],
    },
    { config: config({ route: defaultTimings, receivers }) },
  )
  return server.received().filter(({ answer, body }) => answer === 200 && body.includes('AlertAcknowledged'))
}

test.each([
  ['', [], []],
  [', also across a crash', [crash()], []],
  [', also if the acknowledgement is gone by then', [], [unack('A')]],
])('only the latest note about an alert arrives%s', async (_, between, afterwards) => {
  const notices = await noticesAfterOutage({
    '2m': [ack('A', { comment: 'restarting' })],
    '3m': [ack('B', { comment: 'unrelated' })],
    '5m': between,
    '8m': [ack('A', { createdBy: 'bo', comment: 'do not restart' })],
    '8m30s': afterwards,
  })
  const notes = notices.map(({ body }) => /restarting|unrelated|do not restart/.exec(body)?.[0])
  expect(notes.sort()).toEqual(['do not restart', 'unrelated'])
})

test('a replaced note about further alerts is quoted, also after a second replacement', async () => {
  const notices = await noticesAfterOutage({
    '2m': [ack('A B', { comment: 'restarting' })],
    '5m': [ack('A', { comment: 'wait' })],
    '8m': [ack('A', { comment: 'do not restart' })],
  })
  expect(notices.map(({ body }) => JSON.parse(body).commonAnnotations)).toEqual([
    {
      summary: 'ada acknowledged A: do not restart',
      description: '{alertname="A"}\nBefore that: ada acknowledged 2 alerts (A, B): restarting',
    },
  ])
})

const pagerduty_configs = [{ routing_key: 'key', url: `${receiverOrigin}/pager` }]

test.each([
  ['beside the chat', [{ ...chat, pagerduty_configs }], ['/a']],
  [
    'as its fallback',
    [
      { ...chat, fallback: 'pager', fallback_after: '1m' },
      { name: 'pager', pagerduty_configs },
    ],
    ['/a'],
  ],
  ['alone', [{ name: 'a', send_acknowledged: true, pagerduty_configs }], []],
])('a pager %s gets no notice', async (_, receivers, expected) => {
  const notices = await noticesAfterOutage({ '2m': [ack('A')] }, receivers)
  expect(notices.map(({ to }) => to)).toEqual(expected)
})
