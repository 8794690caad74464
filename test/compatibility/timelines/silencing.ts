// Timelines of silences: what they suppress, and what is sent once they end.

import type { TimelineCase } from '../../support/timeline/timeline-case.ts'
import { alert, at, config, expire, post, resolved, silence } from '../../support/timeline/timeline-words.ts'

export const silencing: readonly TimelineCase[] = [
  {
    name: 'silenced-before',
    shows: 'A silenced alert is not sent.',
    config: config(),
    steps: [at(0, silence('s', 'alertname="A"')), at(0.5, post('A'))],
    until: 6,
  },
  {
    name: 'silenced-within-group-wait',
    shows: 'A silence that is created before the first flush prevents the notification.',
    config: config(),
    steps: [at(0, post('A')), at(0.5, silence('s', 'alertname="A"'))],
    until: 6,
  },
  {
    name: 'silenced-after-it-was-sent',
    shows: 'An alert that is silenced after it was sent is neither repeated nor sent as resolved.',
    config: config({ route: { repeat_interval: '3s' } }),
    steps: [at(0, post('A')), at(2, silence('s', 'alertname="A"'))],
    until: 8,
  },
  {
    name: 'silence-ends-by-itself',
    shows: 'When a silence ends, its alerts are sent at the next flush, as a first notification.',
    config: config(),
    steps: [at(0, silence('s', 'alertname="A"', { until: '+4s' }), post('A'))],
    until: 8,
  },
  {
    name: 'silence-is-expired',
    shows: 'When a silence is expired, its alerts are sent at the next flush.',
    config: config(),
    steps: [at(0, silence('s', 'alertname="A"'), post('A')), at(4, expire('s'))],
    until: 8,
  },
  {
    name: 'silence-ends-after-the-alert-was-sent',
    shows:
      'An alert that was sent before it was silenced is not sent again when the silence ends, until the repeat is due.',
    config: config({ route: { repeat_interval: '5s' } }),
    steps: [at(0, post('A')), at(2, silence('s', 'alertname="A"')), at(4, expire('s'))],
    until: 8,
  },
  {
    name: 'repeat-overdue-when-the-silence-ends',
    shows: 'A repeat that was due during a silence is sent at the first flush after it.',
    config: config({ route: { repeat_interval: '3s' } }),
    steps: [at(0, post('A')), at(2, silence('s', 'alertname="A"')), at(8, expire('s'))],
    until: 10.4,
  },
  {
    name: 'silence-that-starts-in-the-future',
    shows: 'A silence takes effect at its start.',
    config: config({ route: { repeat_interval: '1s' } }),
    steps: [at(0, silence('s', 'alertname="A"', { from: '+4s' }), post('A'))],
    until: 10,
  },
  {
    name: 'silence-that-starts-in-the-past',
    shows: 'A silence with a start in the past takes effect at once.',
    config: config(),
    steps: [at(0, silence('s', 'alertname="A"', { from: '-1h', until: '+4s' }), post('A'))],
    until: 8,
  },
  {
    name: 'silence-is-extended',
    shows: 'A silence that is updated with a later end lasts until then.',
    config: config(),
    steps: [
      at(0, silence('s', 'alertname="A"', { until: '+4s' }), post('A')),
      at(2, silence('s', 'alertname="A"', { from: '+0s', until: '+8s' })),
    ],
    until: 12,
  },
  {
    name: 'silence-is-shortened',
    shows: 'A silence that is updated with an earlier end lasts until then.',
    config: config(),
    steps: [
      at(0, silence('s', 'alertname="A"', { until: '+1h' }), post('A')),
      at(2, silence('s', 'alertname="A"', { from: '+0s', until: '+4s' })),
    ],
    until: 8,
  },
  {
    name: 'silence-gets-other-matchers',
    shows: 'After its matchers are changed, a silence holds for the alerts that match the new ones only.',
    config: config({ route: { group_by: ['alertname'] } }),
    steps: [at(0, silence('s', 'alertname="A"'), post('A')), at(2, silence('s', 'alertname="B"')), at(4, post('B'))],
    until: 8,
  },
  {
    name: 'part-of-a-group-is-silenced',
    shows:
      'If some alerts of a group are silenced, the others are sent; the silenced ones are new alerts when the silence ends.',
    config: config(),
    steps: [at(0, silence('s', 'alertname="B"'), post('A', 'B')), at(4, expire('s'))],
    until: 8,
  },
  {
    name: 'part-of-a-notified-group-is-silenced',
    shows:
      'An alert that is silenced after it was sent is left out silently. When the silence ends, it is sent only if another notification was sent meanwhile.',
    config: config(),
    steps: [at(0, post('A', 'B')), at(2, silence('s', 'alertname="B"')), at(4, post('C')), at(6, expire('s'))],
    until: 10,
  },
  {
    name: 'rest-of-a-partly-silenced-group-resolves',
    shows:
      'When all alerts that are not silenced resolve, the group is sent as resolved, although a silenced alert still fires.',
    config: config(),
    steps: [
      at(0, post('A', 'B')),
      at(2, silence('s', 'alertname="B"')),
      at(4, post(resolved('A'))),
      at(8, expire('s')),
    ],
    until: 12,
  },
  {
    name: 'resolved-while-silenced',
    shows: 'An alert that was sent and resolves while silenced is never sent as resolved.',
    config: config(),
    steps: [at(0, post('A')), at(2, silence('s', 'alertname="A"')), at(4, post(resolved('A'))), at(6, expire('s'))],
    until: 10,
    tocsinDiffers: {
      because: 'an incident is closed when its last alert resolves, even while that is suppressed',
      sends: ['1s /a first notification: A', '5s /a all alerts resolved: -A'],
    },
  },
  {
    name: 'part-resolved-while-silenced',
    shows: 'An alert that resolves while silenced is never sent as resolved, also if others of its group fire.',
    config: config(),
    steps: [
      at(0, post('A', 'B')),
      at(2, silence('s', 'alertname="B"')),
      at(4, post(resolved('B'))),
      at(6, expire('s')),
      at(8, post(resolved('A'))),
    ],
    until: 12,
    tocsinDiffers: {
      because: 'the message that closes an incident also lists the alerts that have resolved while suppressed',
      sends: ['1s /a first notification: A B', '9s /a all alerts resolved: -A -B'],
    },
  },
  {
    name: 'resolved-while-silenced-then-firing-again',
    shows:
      'An alert that was sent, resolves while silenced, and fires again afterwards is not sent: to the receiver it has fired all the time.',
    config: config(),
    steps: [
      at(0, post('A')),
      at(2, silence('s', 'alertname="A"')),
      at(4, post(resolved('A'))),
      at(6, expire('s')),
      at(7.5, post('A')),
    ],
    until: 12,
    tocsinDiffers: {
      because: 'the incident is closed, and a suppression that has ended hides no new outage',
      sends: ['1s /a first notification: A', '5s /a all alerts resolved: -A', '8.5s /a first notification: A'],
    },
  },
  {
    name: 'resolve-as-the-silence-ends',
    shows: 'An alert that resolves while silenced is sent as resolved if the silence ends before the next flush.',
    config: config(),
    steps: [at(0, post('A')), at(1.6, silence('s', 'alertname="A"')), at(2, post(resolved('A'))), at(2.4, expire('s'))],
    until: 6,
  },
  {
    name: 'never-sent-and-resolved-while-silenced',
    shows: 'An alert that fires and resolves while silenced is never sent.',
    config: config(),
    steps: [at(0, silence('s', 'alertname="A"'), post('A')), at(2, post(resolved('A'))), at(2.4, expire('s'))],
    until: 6,
  },
  {
    name: 'silence-by-regular-expression',
    shows: 'Silences may have anchored regular expressions and negations; all matchers have to match.',
    config: config({ route: { group_by: ['alertname'] } }),
    steps: [
      at(0, silence('s', 'alertname=~"A|B.", team!="web"')),
      at(0.4, post('A', alert('A', { labels: { team: 'web' } }), 'B', 'B1', alert('B12', { labels: { team: 'db' } }))),
    ],
    until: 4,
  },
  {
    name: 'silence-on-an-absent-label',
    shows: 'A silence with an empty value matches alerts without the label.',
    config: config({ route: { group_by: ['alertname'] } }),
    steps: [
      at(0, silence('s', 'alertname=~".+", team=""')),
      at(0.4, post('A', alert('B', { labels: { team: 'db' } }))),
    ],
    until: 4,
  },
  {
    name: 'two-silences',
    shows: 'An alert with two silences is sent when the last one ends.',
    config: config(),
    steps: [
      at(0, silence('s', 'alertname="A"', { until: '+4s' }), silence('t', 'alertname=~"A"'), post('A')),
      at(8, expire('t')),
    ],
    until: 10,
  },
  {
    name: 'silence-covers-all-receivers',
    shows: 'A silence holds for all receivers of an alert.',
    config: config({
      route: {
        routes: [
          { receiver: 'b', matchers: ['alertname="A"'], continue: true },
          { receiver: 'c', matchers: ['alertname=~"A|B"'] },
        ],
      },
    }),
    steps: [at(0, silence('s', 'alertname="A"')), at(0.4, post('A', 'B'))],
    until: 4,
  },
]
