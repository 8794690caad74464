// Timelines of reloads: what a new configuration, or the same one, changes for existing groups.

import type { TimelineCase } from '../../support/timeline/timeline-case.ts'
import {
  alert,
  at,
  config,
  expire,
  post,
  receiver,
  reload,
  resolved,
  silence,
  webhook,
} from '../../support/timeline/timeline-words.ts'

const slow = config({ route: { group_interval: '5s' } })

const rule = { source_matchers: ['alertname="Source"'], target_matchers: ['alertname="Target"'] }

export const reloading: readonly TimelineCase[] = [
  {
    name: 'reload-same',
    shows: 'A reload of the same file repeats nothing.',
    config: config(),
    steps: [at(0, post('A')), at(2, reload(config())), at(4, reload(config()))],
    until: 8,
  },
  {
    name: 'reload-same-with-a-new-alert',
    shows: 'An alert that joined a group before a reload is sent after it.',
    config: config(),
    steps: [at(0, post('A')), at(2, post('B')), at(2.4, reload(config()))],
    until: 8,
  },
  {
    name: 'reload-same-with-a-resolve',
    shows: 'A resolve before a reload that was not sent yet is sent after it.',
    config: config(),
    steps: [at(0, post('A')), at(2, post(resolved('A'))), at(2.4, reload(config()))],
    until: 8,
  },
  {
    name: 'reload-within-group-wait',
    shows: 'A reload of the same file within group_wait.',
    config: config({ route: { group_wait: '4s' } }),
    steps: [at(0, post('A')), at(2, reload(config({ route: { group_wait: '4s' } })))],
    until: 9,
    tocsinDiffers: {
      because: 'a reload does not restart group_wait',
      sends: ['4s /a first notification: A'],
    },
  },
  {
    name: 'reload-in-a-long-interval',
    shows: 'A reload of the same file between two flushes of a group with a new alert.',
    config: slow,
    steps: [at(0, post('A')), at(2, post('B')), at(3, reload(slow))],
    until: 8,
    tocsinDiffers: {
      because: 'a reload does not bring the next flush forward',
      sends: ['1s /a first notification: A', '6s /a new alerts added: A B'],
    },
  },
  {
    name: 'reload-during-a-slow-send',
    shows: 'A reload while an attempt is under way.',
    config: config(),
    steps: [at(0, receiver('/a', { answers: 200, after: 2.5, times: 1 }), post('A')), at(2, reload(config()))],
    until: 8,
    tocsinDiffers: {
      because: 'a reload lets the attempt finish, so the receiver is notified once',
      sends: ['1s /a first notification: A'],
    },
  },
  {
    name: 'reload-refused',
    shows: 'After a reload with an invalid file the old configuration stays in effect.',
    config: config(),
    steps: [
      at(0, post('A')),
      at(2, { reload: 'route: {receiver: undefined}\nreceivers: []\n', refused: true }),
      at(4, post('B')),
    ],
    until: 6.4,
  },
  {
    name: 'reload-with-another-url',
    shows: 'A receiver with a new URL is not notified again; new alerts are sent to the new URL.',
    config: config({ receivers: [webhook('a', { path: '/old' })] }),
    steps: [
      at(0, post('A')),
      at(2.6, reload(config({ receivers: [webhook('a', { path: '/new' })] }))),
      at(5.6, post('B')),
    ],
    until: 8.4,
  },
  {
    name: 'reload-with-a-renamed-receiver',
    shows: 'A renamed receiver is notified at once, like a new one.',
    config: config(),
    steps: [at(0, post('A')), at(2, reload(config({ route: { receiver: 'b' } })))],
    until: 6,
  },
  {
    name: 'reload-with-another-group-by',
    shows: 'With another group_by the groups are new, and are sent at once.',
    config: config(),
    steps: [at(0, post('A', 'B')), at(2, reload(config({ route: { group_by: ['alertname'] } })))],
    until: 6,
  },
  {
    name: 'reload-with-a-new-route',
    shows: 'An alert that matches a new route is sent to its receiver at once; its old group continues without it.',
    config: config(),
    steps: [
      at(0, post('A', 'B')),
      at(2.6, reload(config({ route: { routes: [{ receiver: 'b', matchers: ['alertname="B"'] }] } }))),
      at(5.6, post(resolved('A'))),
    ],
    until: 9,
  },
  {
    name: 'reload-without-a-route',
    shows: 'An alert whose route was removed is sent to the receiver that it has now.',
    config: config({ route: { routes: [{ receiver: 'b', matchers: ['alertname="B"'] }] } }),
    steps: [at(0, post('B')), at(2, reload(config()))],
    until: 6,
  },
  {
    name: 'reload-there-and-back',
    shows: 'After a return to the old configuration nothing is sent again.',
    config: config(),
    steps: [at(0, post('A')), at(2, reload(config({ route: { receiver: 'b' } }))), at(4, reload(config()))],
    until: 8,
  },
  {
    name: 'reload-with-one-more-integration',
    shows: 'An integration that is added to a receiver is notified at once, but not the existing one.',
    config: config({ receivers: [webhook('a', { path: '/one' })] }),
    steps: [
      at(0, post('A')),
      at(2.6, reload(config({ receivers: [webhook('a', { path: '/one' }, { path: '/two' })] }))),
    ],
    until: 6,
  },
  {
    name: 'reload-with-one-integration-less',
    shows:
      'Integrations are identified by their position: one that moves up is not sent what its predecessor was sent.',
    config: config({ receivers: [webhook('a', { path: '/one' }, { path: '/two' })] }),
    steps: [
      at(0, receiver('/two', { answers: 400 }), post('A')),
      at(4.6, receiver('/two', { answers: 200 }), reload(config({ receivers: [webhook('a', { path: '/two' })] }))),
    ],
    until: 8,
  },
  {
    name: 'reload-with-another-repeat-interval',
    shows: 'A shorter repeat_interval also holds for earlier notifications.',
    config: config(),
    steps: [at(0, post('A')), at(4.6, reload(config({ route: { repeat_interval: '3s' } })))],
    until: 8,
  },
  {
    name: 'reload-with-a-new-inhibition',
    shows: 'A new inhibition rule also holds for alerts that fired before the reload.',
    config: config({ route: { group_by: ['alertname'] } }),
    steps: [
      at(0, post('Source', 'Target')),
      at(2, reload(config({ route: { group_by: ['alertname'] }, inhibit_rules: [rule] }))),
      at(4, post(resolved('Target'))),
    ],
    until: 8,
    tocsinDiffers: {
      because: 'an incident is closed when its last alert resolves, even while that is suppressed',
      sends: [
        '1s /a first notification: Source',
        '1s /a first notification: Target',
        '5s /a all alerts resolved: -Target',
      ],
    },
  },
  {
    name: 'reload-without-the-inhibition',
    shows: 'When its inhibition rule is removed, a target is sent at once.',
    config: config({ route: { group_by: ['alertname'] }, inhibit_rules: [rule] }),
    steps: [at(0, post('Source', 'Target')), at(4.6, reload(config({ route: { group_by: ['alertname'] } })))],
    until: 8,
  },
  {
    name: 'reload-keeps-inhibition',
    shows: 'After a reload a source still inhibits.',
    config: config({ route: { group_by: ['alertname'] }, inhibit_rules: [rule] }),
    steps: [
      at(0, post('Source', 'Target')),
      at(2.6, reload(config({ route: { group_by: ['alertname'] }, inhibit_rules: [rule] }))),
      at(6, post(resolved('Source'))),
    ],
    until: 9,
  },
  {
    name: 'reload-keeps-silences',
    shows: 'After a reload a silence still holds.',
    config: config(),
    steps: [at(0, silence('s', 'alertname="A"'), post('A')), at(2.6, reload(config())), at(5.8, expire('s'))],
    until: 8,
  },
  {
    name: 'resolved-while-silenced-then-a-reload',
    shows: 'An alert that resolved while silenced is sent as resolved after a reload, if the silence has ended.',
    config: config(),
    steps: [
      at(0, post('A')),
      at(1.6, silence('s', 'alertname="A"')),
      at(2, post(resolved('A'))),
      at(4, expire('s')),
      at(4.6, reload(config())),
    ],
    until: 8,
    tocsinDiffers: {
      because:
        'the incident is closed when its last alert resolves, and a reload does not process resolved alerts again',
      sends: ['1s /a first notification: A', '3s /a all alerts resolved: -A'],
    },
  },
  {
    name: 'resolved-while-inhibited-then-a-reload',
    shows: 'An alert that resolved while inhibited is sent as resolved after a reload, if its source has resolved.',
    config: config({ route: { group_by: ['alertname'] }, inhibit_rules: [rule] }),
    steps: [
      at(0, post('Target')),
      at(1.6, post('Source')),
      at(2, post(resolved('Target'))),
      at(4, post(resolved('Source'))),
      at(5.6, reload(config({ route: { group_by: ['alertname'] }, inhibit_rules: [rule] }))),
    ],
    until: 8,
    tocsinDiffers: {
      because:
        'the incident is closed when its last alert resolves, and a reload does not process resolved alerts again',
      sends: [
        '1s /a first notification: Target',
        '2.6s /a first notification: Source',
        '3s /a all alerts resolved: -Target',
        '4.6s /a all alerts resolved: -Source',
      ],
    },
  },
  {
    name: 'sent-as-resolved-then-a-reload',
    shows: 'A reload does not repeat a resolve.',
    config: config(),
    steps: [at(0, post('A', 'B')), at(2, post(resolved('A'))), at(4, reload(config())), at(4.6, post(resolved('B')))],
    until: 8,
  },
  {
    name: 'sent-as-partly-resolved-then-a-reload-and-a-new-alert',
    shows: 'An alert that was sent as resolved, a reload, and then a new alert.',
    config: config(),
    steps: [at(0, post('A', 'B')), at(2, post(resolved('A'))), at(4, post('C')), at(4.4, reload(config()))],
    until: 8,
    tocsinDiffers: {
      because: 'a reload does not bring back an alert that was sent as resolved',
      sends: ['1s /a first notification: A B', '3s /a some alerts resolved: -A B', '5s /a new alerts added: B C'],
    },
  },
  {
    name: 'reload-after-a-resolved-alert-was-collected',
    shows: 'A reload after the garbage collection of a resolved alert whose resolve was not sent yet.',
    config: slow,
    flags: ['--alerts.gc-interval=300ms'],
    steps: [at(0, post('A')), at(2, post(resolved('A'))), at(3, reload(slow))],
    until: 8,
    tocsinDiffers: {
      because: 'pending resolves survive a reload, collected or not, and the group keeps its schedule',
      sends: ['1s /a first notification: A', '6s /a all alerts resolved: -A'],
    },
  },
  {
    name: 'reload-with-send-resolved',
    shows: 'When a reload adds send_resolved, resolves of earlier alerts are sent.',
    config: config({ receivers: [webhook('a', { send_resolved: false })] }),
    steps: [at(0, post('A')), at(2.6, reload(config())), at(4, post(resolved('A')))],
    until: 8,
  },
  {
    name: 'reload-with-resolve-timeout',
    shows: 'A new resolve_timeout holds for alerts that arrive after the reload, not for earlier ones.',
    config: config(),
    steps: [
      at(0, post('A', alert('B'))),
      at(2.6, reload(config({ global: { resolve_timeout: '2s' } }))),
      at(3.6, post('B')),
    ],
    until: 8.4,
  },
]
