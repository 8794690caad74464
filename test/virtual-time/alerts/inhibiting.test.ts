// Timelines of inhibition: when a whole cluster is down, only that is notified.

import { describe, test } from 'vitest'
import { timeline } from '../../support/timeline/timeline.ts'
import type { AlertSpec } from '../../support/timeline/timeline-case.ts'
import { alert, config, defaultTimings, post, resolved } from '../../support/timeline/timeline-words.ts'

const text = config({
  route: { ...defaultTimings, group_by: ['alertname'] },
  inhibit_rules: [
    { source_matchers: ['alertname="ClusterDown"'], target_matchers: ['alertname=~"Node.*"'], equal: ['cluster'] },
    { source_matchers: ['alertname="NodeDown"'], target_matchers: ['severity="ticket"'], equal: ['cluster', 'node'] },
  ],
})

const clusterDown = labelled('ClusterDown', { cluster: 'x' })
const nodeDown = labelled('NodeDown', { cluster: 'x', node: 'n1' })
const diskSlow = labelled('DiskSlow', { cluster: 'x', node: 'n1', severity: 'ticket' })

describe('a source', () => {
  test('inhibits its targets for hours; they are sent when it resolves', async () => {
    await timeline(text)
      .at('0s', post(clusterDown))
      .at('10s', post(nodeDown))
      .at('6h', post(resolved(clusterDown)))
      .until('6h6m')
      .sends(
        '30s /a first notification: ClusterDown',
        '4h5m30s /a repeat interval elapsed: ClusterDown',
        '6h30s /a all alerts resolved: -ClusterDown',
        '6h40s /a first notification: NodeDown',
      )
  })

  test('that resolves together with its target: the target is never sent', async () => {
    await timeline(text)
      .at('0s', post(clusterDown, nodeDown))
      .at('6h', post(resolved(clusterDown), resolved(nodeDown)))
      .until('7h')
      .sends(
        '30s /a first notification: ClusterDown',
        '4h5m30s /a repeat interval elapsed: ClusterDown',
        '6h30s /a all alerts resolved: -ClusterDown',
      )
  })

  test('that is inhibited itself still inhibits', async () => {
    await timeline(text)
      .at('0s', post(clusterDown, nodeDown, diskSlow))
      .at('1h', post(resolved(clusterDown)))
      .at('2h', post(resolved(nodeDown)))
      .until('2h6m')
      .sends(
        '30s /a first notification: ClusterDown',
        '1h30s /a all alerts resolved: -ClusterDown',
        '1h30s /a first notification: NodeDown',
        '2h30s /a first notification: DiskSlow',
        '2h30s /a all alerts resolved: -NodeDown',
      )
  })

  test('that is not resent inhibits until it times out', async () => {
    await timeline(text)
      .every('1m', { to: '30m' }, post(alert('ClusterDown', { labels: { cluster: 'x' } }), nodeDown))
      .until('40m')
      // Last posted at 29 min, so it times out at 34 min.
      .sends(
        '30s /a first notification: ClusterDown',
        '35m30s /a all alerts resolved: -ClusterDown',
        '35m30s /a first notification: NodeDown',
      )
  })

  test('that fires after its target was sent stops the repeats', async () => {
    await timeline(text)
      .at('0s', post(nodeDown))
      .at('1h', post(clusterDown))
      .at('6h', post(resolved(clusterDown)))
      .until('6h20m')
      .sends(
        '30s /a first notification: NodeDown',
        '1h30s /a first notification: ClusterDown',
        '5h5m30s /a repeat interval elapsed: ClusterDown',
        '6h30s /a all alerts resolved: -ClusterDown',
        '6h30s /a repeat interval elapsed: NodeDown',
      )
  })

  test('inhibits until the last one resolves, if there are several', async () => {
    const east = labelled('ClusterDown', { cluster: 'x', zone: 'east' })
    const west = labelled('ClusterDown', { cluster: 'x', zone: 'west' })
    await timeline(text)
      .at('0s', post(nodeDown, east))
      .at('1h', post(west))
      .at('2h', post(resolved(west)))
      .at('3h', post(resolved(east)))
      .until('3h6m')
      .sends(
        '30s /a first notification: ClusterDown',
        '1h30s /a new alerts added: ClusterDown ClusterDown',
        '2h30s /a some alerts resolved: ClusterDown -ClusterDown',
        '3h30s /a all alerts resolved: -ClusterDown',
        '3h30s /a first notification: NodeDown',
      )
  })

  test('of another cluster does not inhibit', async () => {
    await timeline(text)
      .at('0s', post(labelled('ClusterDown', { cluster: 'y' }), nodeDown))
      .until('1m')
      .sends('30s /a first notification: ClusterDown', '30s /a first notification: NodeDown')
  })

  test('that resolves twice: the target is sent after the first time only', async () => {
    await timeline(text)
      .at('0s', post(clusterDown, nodeDown))
      .at('9m', post(resolved(clusterDown)))
      .at('14m', post(clusterDown))
      .at('24m', post(resolved(clusterDown)))
      .until('40m')
      .sends(
        '30s /a first notification: ClusterDown',
        '10m30s /a all alerts resolved: -ClusterDown',
        '10m30s /a first notification: NodeDown',
        '14m30s /a first notification: ClusterDown',
        '24m30s /a all alerts resolved: -ClusterDown',
      )
  })
})

describe('a target', () => {
  test('that resolves while inhibited is sent as resolved, and when it fires again', async () => {
    await timeline(text)
      .at('0s', post(nodeDown))
      .at('10m', post(clusterDown))
      .at('20m', post(resolved(nodeDown)))
      .at('30m', post(resolved(clusterDown)))
      .at('1h', post(nodeDown))
      .until('2h')
      .sends(
        '30s /a first notification: NodeDown',
        '10m30s /a first notification: ClusterDown',
        '20m30s /a all alerts resolved: -NodeDown',
        '30m30s /a all alerts resolved: -ClusterDown',
        '1h30s /a first notification: NodeDown',
      )
  })
})

function labelled(alertname: string, labels: Readonly<Record<string, string>>): AlertSpec {
  return alert(alertname, { labels, startsAt: 'now', endsAt: '+60d' })
}
