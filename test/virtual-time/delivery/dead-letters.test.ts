// Timelines of dead letters. In each of them, the receiver refuses the first notification of A, and is repaired after a
// minute.
// @module-tag bulk

import { describe, expect, test } from 'vitest'
import type { WireExplainedDeadLetters } from '../../../src/features/dead-letters/schema.ts'
import type { WireExplanation } from '../../../src/features/explain/schema.ts'
import { discard, fire, letterId, resend, type Steps, timelineOf } from '../../support/timeline/intervention-words.ts'
import { playTimeline } from '../../support/timeline/timeline-player.ts'
import { openVirtualTestbed } from '../../support/timeline/timeline-virtual.ts'
import {
  at,
  config,
  crash,
  defaultTimings,
  post,
  receiver,
  reload,
  resolved,
  silence,
  webhook,
} from '../../support/timeline/timeline-words.ts'

const route = defaultTimings
const answers = (status: number) => receiver('/a', { answers: status })
const refused = (steps: Steps) =>
  timelineOf(config({ route }), { '0s': [answers(400), fire('A')], '1m': answers(200), ...steps })
const ends = { '2m': post(resolved('A')) }
const reloadWith = (options: Parameters<typeof webhook>[1]) =>
  reload(config({ route, receivers: [webhook('a', options)] }))
const names = (count: number): string[] => Array.from({ length: count }, (_, index) => `B${index}`)
const explain = (steps: Steps, end = '20m'): Promise<WireExplanation & WireExplainedDeadLetters> =>
  refused(steps).until(end).explains('labels=alertname="A"')

describe('a dead letter', () => {
  test.each<[string, Steps, number]>([
    ['outlasts its alert', ends, 1],
    ['outlasts a crash', { ...ends, '10m': crash() }, 1],
    ['stands for all refusals of its group', { '1m': [] }, 1],
    ['is removed when a later flush is accepted', {}, 0],
    ['is not made for a failure that is retried', { '0s': [answers(503), fire('A')], '1m': [] }, 0],
    [
      'is made when its alert resolves during a failure that is retried',
      { '0s': [answers(503), fire('A')], '1m': [], ...ends },
      1,
    ],
    [
      'is made when its alert resolves during a retried failure, with a crash in between',
      { '0s': [answers(503), fire('A')], '1m': crash(), ...ends },
      1,
    ],
    ['stays when a later notification does not name its alert', { ...ends, '10m': fire('B') }, 1],
    ['stays when a later notification is refused too', { ...ends, '10m': [answers(400), fire('B')] }, 1],
    ['is removed when it was sent', { ...ends, '10m': resend }, 0],
    ['stays when it fails again', { ...ends, '10m': [answers(503), resend] }, 1],
    ['stays when its receiver is gone', { ...ends, '10m': [reload(config({ route: { receiver: 'b' } })), resend] }, 1],
    ['stays discarded after a crash', { ...ends, '10m': [discard, crash()] }, 0],
    ['comes back when the next flush is refused', { '1m': discard }, 1],
  ])('%s', async (_, steps, count) => expect((await explain(steps)).deadLetters ?? []).toHaveLength(count))

  test('expires with the retention', async () => {
    expect((await explain(ends, '5d')).summary).toContain(`kept as dead letter ${letterId}`)
    expect(await explain(ends, '5d1m')).not.toHaveProperty('deadLetters')
  })

  test('keeps only a part of a large notification', async () => {
    const [letter] = (await explain({ '1s': fire(...names(999)) }, '1m')).deadLetters ?? []
    expect(letter).toMatchObject({ alertCount: 1000, error: expect.stringContaining('400') })
    expect(letter?.truncatedAlerts).toBeGreaterThan(500)
  })

  test('is counted instead of kept if there are too many', async () => {
    await using testbed = await openVirtualTestbed({ config: config({ route: { ...route, group_by: ['alertname'] } }) })
    await playTimeline({ steps: [at(0, answers(400), fire(...names(503)))], until: 60 }, testbed)
    const { body } = await testbed.call({ method: 'GET', path: '/metrics' })
    expect(body.match(/^tocsin_dead.*/gm)?.sort()).toEqual([
      'tocsin_dead_letter_actions_total{action="dropped"} 3',
      'tocsin_dead_letters 500',
    ])
  })
})

describe('resending a dead letter', () => {
  const firing = 'first notification: A'
  const ended = 'all alerts resolved: -A'
  const refusedEnd = { '2m': resend, '3m': [answers(400), post(resolved('A'))], '6m': answers(200) }

  test.each<[string, Steps, ...string[]]>([
    ['replaces the next flush', { '2m': resend }, `2m /a ${firing}`],
    [
      'lets the group report the end',
      { '2m': resend, '7m': post(resolved('A')) },
      `2m /a ${firing}`,
      `10m30s /a ${ended}`,
    ],
    ['has the alerts that the group has now', { '2m': [fire('B'), resend] }, '2m /a first notification: A B'],
    ['says that an alert has ended since', { ...ends, '50m': [crash(), resend] }, `50m /a ${ended}`],
    ["reports an alert's end only once while the group exists", { ...ends, '3m': resend }, `3m /a ${ended}`],
    ['uses the current configuration', { ...ends, '10m': [reloadWith({ path: '/new' }), resend] }, `10m /new ${ended}`],
    ['sends no end without send_resolved', { ...ends, '10m': [reloadWith({ send_resolved: false }), resend] }],
    ['leaves out what is silenced', { '2m': [silence('s', 'alertname="A"'), resend], '3m': post(resolved('A')) }],
    ['is a single attempt', { ...ends, '10m': [answers(503), resend] }, `10m /a ${ended} (503)`],
    [
      'delivers a refused end',
      { ...refusedEnd, '7m': resend },
      `2m /a ${firing}`,
      `5m30s /a ${ended} (400)`,
      `7m /a ${ended}`,
    ],
    [
      'never resolves an alert that fires again',
      { ...refusedEnd, '7m': [fire('A'), resend] },
      `2m /a ${firing}`,
      `5m30s /a ${ended} (400)`,
    ],
  ])('%s', (_, steps, ...later) =>
    refused(steps)
      .until('1h')
      .sends(`30s /a ${firing} (400)`, ...later),
  )

  test('is in the history', async () => {
    const { history } = await explain({ '2m': resend }, '3m')
    expect(history.map(({ kind }) => kind)).toEqual([
      'notification sent',
      'dead letter resent',
      'notification failed',
      'alert firing',
    ])
  })
})
