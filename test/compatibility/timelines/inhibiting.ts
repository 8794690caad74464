// Timelines of inhibition: alerts that are not sent while another one fires. Which alerts a rule applies to is in
// inhibition-rules.ts.

import type { TimelineCase } from '../../support/timeline/timeline-case.ts'
import {
  alert,
  at,
  config,
  expire,
  post,
  resolved,
  silence,
  type YamlObject,
} from '../../support/timeline/timeline-words.ts'

const byName = { group_by: ['alertname'] }

/** Source inhibits Target where the cluster is the same. */
const rule: YamlObject = {
  source_matchers: ['alertname="Source"'],
  target_matchers: ['alertname="Target"'],
  equal: ['cluster'],
}

const simple = config({ route: byName, inhibit_rules: [rule] })

const source = alert('Source', { labels: { cluster: 'x' } })
const target = alert('Target', { labels: { cluster: 'x' } })

export const inhibiting: readonly TimelineCase[] = [
  {
    name: 'inhibited-from-the-start',
    shows: 'A target is not sent while its source fires.',
    config: simple,
    steps: [at(0, post(source)), at(0.5, post(target))],
    until: 6,
  },
  {
    name: 'source-arrives-within-group-wait',
    shows: 'A source that arrives before the target’s first flush inhibits it.',
    config: simple,
    steps: [at(0, post(target)), at(0.5, post(source))],
    until: 6,
  },
  {
    name: 'source-arrives-after-the-target-was-sent',
    shows: 'A target that was already sent is not repeated while its source fires.',
    config: config({ route: { ...byName, repeat_interval: '3s' }, inhibit_rules: [rule] }),
    steps: [at(0, post(target)), at(2, post(source))],
    until: 8,
  },
  {
    name: 'source-resolves',
    shows: 'When the source resolves, the target is sent at its next flush.',
    config: simple,
    steps: [at(0, post(source, target)), at(4, post(resolved(source)))],
    until: 8,
  },
  {
    name: 'source-times-out',
    shows: 'A source that times out no longer inhibits.',
    config: simple,
    steps: [at(0, post(alert('Source', { labels: { cluster: 'x' }, startsAt: '+0s', endsAt: '+4s' }), target))],
    until: 8,
  },
  {
    name: 'source-fires-again',
    shows: 'A target that was sent between two episodes of its source is not sent again afterwards.',
    config: simple,
    steps: [
      at(0, post(source, target)),
      at(2, post(resolved(source))),
      at(4, post(source)),
      at(6, post(resolved(source))),
    ],
    until: 10,
  },
  {
    name: 'source-already-resolved',
    shows: 'A source that has ended when it is first posted does not inhibit.',
    config: simple,
    steps: [at(0, post(alert('Source', { labels: { cluster: 'x' }, startsAt: '-10m', endsAt: '-1m' }), target))],
    until: 4,
  },
  {
    name: 'target-resolves-while-inhibited',
    shows: 'A target that was sent and resolves while inhibited is never sent as resolved.',
    config: simple,
    steps: [at(0, post(target)), at(2, post(source)), at(4, post(resolved(target))), at(6.6, post(resolved(source)))],
    until: 10,
    tocsinDiffers: {
      because: 'an incident is closed when its last alert resolves, even while that is suppressed',
      sends: [
        '1s /a first notification: Target',
        '3s /a first notification: Source',
        '5s /a all alerts resolved: -Target',
        '7s /a all alerts resolved: -Source',
      ],
    },
  },
  {
    name: 'target-resolves-after-its-source',
    shows: 'A target that was sent, inhibited for a while and then free again is sent as resolved.',
    config: simple,
    steps: [at(0, post(target)), at(2, post(source)), at(4, post(resolved(source))), at(6, post(resolved(target)))],
    until: 10,
  },
  {
    name: 'source-and-target-in-one-group',
    shows: 'In a group with source and target only the source is sent; the target follows when the source resolves.',
    config: config({ inhibit_rules: [rule] }),
    steps: [at(0, post(source, target)), at(4, post(resolved(source)))],
    until: 8,
  },
  {
    name: 'inhibited-in-a-notified-group',
    shows: 'An alert that was sent and becomes inhibited is left out silently; when it is free again, nothing is sent.',
    config: config({ inhibit_rules: [rule] }),
    steps: [at(0, post(target, 'Other')), at(2, post(source)), at(4, post(resolved(source))), at(8, post('Third'))],
    until: 10.4,
  },
  {
    name: 'silenced-source-inhibits',
    shows: 'A silenced source still inhibits.',
    config: simple,
    steps: [at(0, silence('s', 'alertname="Source"'), post(source, target))],
    until: 6,
  },
  {
    name: 'inhibited-source-inhibits',
    shows: 'A source that is itself inhibited still inhibits.',
    config: config({
      route: byName,
      inhibit_rules: [
        rule,
        { source_matchers: ['alertname="Root"'], target_matchers: ['alertname="Source"'], equal: ['cluster'] },
      ],
    }),
    steps: [at(0, post(alert('Root', { labels: { cluster: 'x' } }), source, target))],
    until: 6,
  },
  {
    name: 'several-rules',
    shows: 'A target is inhibited as long as any rule applies.',
    config: config({
      route: byName,
      inhibit_rules: [
        { source_matchers: ['alertname="One"'], target_matchers: ['alertname="Target"'] },
        { source_matchers: ['alertname="Two"'], target_matchers: ['alertname="Target"'] },
      ],
    }),
    steps: [at(0, post('One', 'Two', 'Target')), at(2, post(resolved('One'))), at(6, post(resolved('Two')))],
    until: 10,
  },
  {
    name: 'first-of-two-sources-resolves',
    shows: 'Two sources have equal labels. When the first one resolves, the second one still inhibits.',
    config: config({ route: byName, inhibit_rules: [{ ...rule, source_matchers: ['alertname=~"Source.*"'] }] }),
    steps: [
      at(0, post(alert('Source1', { labels: { cluster: 'x' } }))),
      at(0.3, post(alert('Source2', { labels: { cluster: 'x' } }))),
      at(0.5, post(target)),
      at(2, post(resolved(alert('Source1', { labels: { cluster: 'x' } })))),
    ],
    until: 6,
  },
  {
    name: 'second-of-two-sources-resolves',
    shows: 'Two sources have equal labels. When the one that arrived last resolves, the target is free.',
    config: config({ route: byName, inhibit_rules: [{ ...rule, source_matchers: ['alertname=~"Source.*"'] }] }),
    steps: [
      at(0, post(alert('Source1', { labels: { cluster: 'x' } }))),
      at(0.3, post(alert('Source2', { labels: { cluster: 'x' } }))),
      at(0.5, post(target)),
      at(2, post(resolved(alert('Source2', { labels: { cluster: 'x' } })))),
    ],
    until: 6,
    tocsinDiffers: {
      because: 'every source counts, not only the one that arrived last',
      sends: [
        '1s /a first notification: Source1',
        '1.3s /a first notification: Source2',
        '3.3s /a all alerts resolved: -Source2',
      ],
    },
  },
  {
    name: 'first-of-two-sources-is-resent',
    shows: 'Two sources have equal labels. The later one resolves, and the other one is resent.',
    config: config({ route: byName, inhibit_rules: [{ ...rule, source_matchers: ['alertname=~"Source.*"'] }] }),
    steps: [
      at(0, post(alert('Source1', { labels: { cluster: 'x' } }))),
      at(0.3, post(alert('Source2', { labels: { cluster: 'x' } }))),
      at(0.5, post(target)),
      at(1.9, post(resolved(alert('Source2', { labels: { cluster: 'x' } })))),
      at(2.4, post(alert('Source1', { labels: { cluster: 'x' } }))),
    ],
    until: 6,
  },
  {
    name: 'inhibition-across-routes',
    shows: 'A source inhibits targets of other routes and receivers.',
    config: config({
      route: { ...byName, routes: [{ receiver: 'b', matchers: ['alertname="Source"'] }] },
      inhibit_rules: [rule],
    }),
    steps: [at(0, post(source, target))],
    until: 4,
  },
  {
    name: 'inhibited-and-silenced',
    shows: 'A target that is both inhibited and silenced is sent when neither holds any more.',
    config: simple,
    steps: [
      at(0, silence('s', 'alertname="Target"'), post(source, target)),
      at(2, post(resolved(source))),
      at(6, expire('s')),
    ],
    until: 10,
  },
]
