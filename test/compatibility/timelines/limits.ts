// Timelines of flags: limits, retention and garbage collection.

import type { TimelineCase } from '../../support/timeline/timeline-case.ts'
import { alert, at, config, post, resolved } from '../../support/timeline/timeline-words.ts'

const frequently = '--data.maintenance-interval=500ms'

export const limits: readonly TimelineCase[] = [
  {
    name: 'start-delay',
    shows: 'No group flushes within --dispatch.start-delay after the start.',
    config: config(),
    flags: ['--dispatch.start-delay=4s'],
    steps: [at(0, post('A')), at(1, post('B'))],
    until: 8,
  },
  {
    name: 'after-the-start-delay',
    shows: 'After the start delay group_wait counts as usual.',
    config: config({ route: { group_by: ['alertname'] } }),
    flags: ['--dispatch.start-delay=1s'],
    steps: [at(2, post('A'))],
    until: 5,
  },
  {
    name: 'per-alertname-limit',
    shows: 'Alerts of a name beyond --alerts.per-alertname-limit are dropped.',
    config: config(),
    flags: ['--alerts.per-alertname-limit=1'],
    steps: [at(0, post(alert('A', { labels: { n: '1' } }))), at(0.3, post(alert('A', { labels: { n: '2' } }), 'B'))],
    until: 4,
  },
  {
    name: 'alert-collection-keeps-groups',
    shows: 'An alert that was garbage-collected after its end is still sent as resolved.',
    config: config({ route: { group_interval: '4s' } }),
    flags: ['--alerts.gc-interval=300ms'],
    steps: [at(0, post('A')), at(2, post(resolved('A')))],
    until: 8,
  },
  {
    name: 'alert-collection-forgets-the-start',
    shows: 'An alert that was garbage-collected after its end and fires again has the newly posted start.',
    config: config({ route: { group_interval: '4s' } }),
    flags: ['--alerts.gc-interval=300ms'],
    steps: [
      at(0, post(alert('A', { startsAt: '-10m' }))),
      at(1, post(alert('A', { startsAt: '-10m', endsAt: 'now' }))),
      at(2, post(alert('A', { startsAt: '-5m' }))),
      at(3, post('B')),
    ],
    until: 6,
  },
  {
    name: 'notification-log-expires',
    shows:
      'An entry of the notification log expires after twice repeat_interval; then the next notification is a first one.',
    config: config({ route: { group_interval: '5s', repeat_interval: '1s' } }),
    flags: [frequently],
    steps: [at(0, post('A'))],
    until: 8,
  },
  {
    name: 'retention-below-the-repeat-interval',
    shows: 'After --data.retention an entry of the notification log expires, and the alert is sent again.',
    config: config(),
    flags: ['--data.retention=3s', frequently],
    steps: [at(0, post('A'))],
    until: 8.5,
    tocsinDiffers: {
      because: 'the entry is renewed while its group fires, so that a long repeat_interval is kept',
      sends: ['1s /a first notification: A'],
    },
  },
  {
    name: 'resolve-after-the-log-expired',
    shows: 'A resolve is not sent when the entry of the notification log has expired.',
    config: config({ route: { group_interval: '5s', repeat_interval: '1s' } }),
    flags: [frequently],
    steps: [at(0, post('A')), at(4, post(resolved('A')))],
    until: 8,
    tocsinDiffers: {
      because: 'an entry that expires while its incident is open is kept for the resolution',
      sends: ['1s /a first notification: A', '6s /a all alerts resolved: -A'],
    },
  },
]
