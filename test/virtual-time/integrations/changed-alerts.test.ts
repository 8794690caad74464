// However large a group is, its message is within the service's limit, and has the alert that was added or resolved.

import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { integrations } from '../../../src/integrations/registry.ts'
import { bulkIf } from '../../support/bulk.ts'
import { deliveredAlert, deliveryOf, resolvedAt } from '../../support/delivery.ts'
import { sendWithExample } from '../../support/integrations/vendor-limits.ts'
import { crashingPod, podName } from '../../support/kubernetes/crashing-pod.ts'
import { codeBlocks } from '../../support/markdown.ts'
import { timeline } from '../../support/timeline/timeline.ts'
import type { Step } from '../../support/timeline/timeline-case.ts'
import { causesOf } from '../../support/timeline/timeline-causes.ts'
import { openVirtualTestbed } from '../../support/timeline/timeline-virtual.ts'
import { config, post, resolved, webhook } from '../../support/timeline/timeline-words.ts'

const list = '{{ (index .Alerts.Firing 0).Status }}: {{ template "__text_alert_list" .Alerts }}'

/** Each integration with its defaults, and with templates that list the alerts. */
const entries: readonly (readonly [string, object])[] = [
  ...integrations.map(({ name }) => [name, {}] as const),
  ...['discord', 'pushover', 'sns', 'telegram', 'webex', 'wechat'].map((name) => [name, { message: list }] as const),
  ...['mattermost', 'msteams', 'msteamsv2', 'rocketchat', 'slack'].map((name) => [name, { text: list }] as const),
  ...['jira', 'opsgenie'].map((name) => [name, { description: list }] as const),
  ['slack', { text: ' ', message_text: list, api_url: 'https://slack.com/api/chat.postMessage', update_message: true }],
  ['victorops', { state_message: list }],
  ['webhook', { max_body_size: 6000 }],
  ['webhook', { max_body_size: 4000, max_alerts: 10, body: { text: list } }],
  ['webhook', { max_alerts: 3 }],
  ['incidentio', { max_alerts: 3 }],
]

/** The changed alert is the last in the order of the labels. */
function deliveryWith(count: number, change: 'added' | 'resolved', isReadable: boolean) {
  const alerts = Array.from({ length: count }, (_, number) => {
    const { labels, ...rest } = crashingPod(number)
    return deliveredAlert(
      labels,
      change === 'resolved' && number === count - 1 ? { ...rest, endsAt: resolvedAt } : rest,
    )
  })
  return {
    ...deliveryOf(alerts),
    reason: change === 'added' ? ('new alerts added' as const) : ('some alerts resolved' as const),
    added: new Set(change === 'added' ? alerts.slice(-1).map(({ labels }) => labels.fingerprint) : []),
    style: { isReadable, zone: undefined },
    previous: { threadTs: '1', channelId: 'C' },
  }
}

const podsIn = (body: string) => [...new Set(body.replaceAll('=\r\n', '').match(/checkout\w{9}pod\d+x/g))]

for (const count of [2, 3, 6, 20, 60, 300])
  for (const isReadable of [false, true])
    describe(`${count} alerts, readable: ${isReadable}`, bulkIf(count !== 6), () => {
      // In Alertmanager's style, the defaults of these two are only a title.
      const listing = entries.filter(([name, own]) => isReadable || 'text' in own || !/slack|rocketchat/.test(name))
      test.each(listing)('%s %j', async (name, options) => {
        for (const change of ['added', 'resolved'] as const) {
          const { result, body, exceeded } = await sendWithExample(
            name,
            deliveryWith(count, change, isReadable),
            options,
          )
          expect([result.sent, result.sent && result.problems, exceeded]).toEqual([true, undefined, []])
          const leftOut = result.leftOut?.map(({ labels }) => labels.get('pod')) ?? []
          const isOnlyOne = leftOut.length === count - 1 && /pushover|wechat/.test(name)
          const wanted = podName(change === 'resolved' && isOnlyOne ? 0 : count - 1)
          expect(podsIn(body)).toContain(wanted)
          expect(leftOut).not.toContain(wanted)
          if (isReadable) continue
          expect([...podsIn(body), ...leftOut].sort()).toEqual(Array.from({ length: count }, (_, n) => podName(n)))
          const stated = /shortened: (.*?) in total/.exec(body.replaceAll('+', ' ').replaceAll('%3A', ':'))?.[1]
          const totals = change === 'added' ? `${count} firing` : `${count - 1} firing and 1 resolved`
          expect(stated).toBe(leftOut.length === 0 || /webhook|incidentio/.test(name) ? undefined : totals)
        }
      })
    })

/** Posts each list of alerts ten minutes after the one before. Returns the bodies, and the final explanations. */
async function play(yaml: string, posts: readonly (readonly object[])[], until = posts.length * 600) {
  await using testbed = await openVirtualTestbed({
    config: `global: { resolve_timeout: 1d }\n${yaml}`,
    hasHistory: true,
  })
  for (const [index, body] of posts.entries()) {
    await testbed.until(index * 600)
    await testbed.call({ method: 'POST', path: '/api/v2/alerts', body })
  }
  await testbed.until(until)
  const causes = await causesOf(testbed, [{ actions: [{ post: posts.flat() }] }] as unknown as Step[])
  return { bodies: testbed.received().map(({ body }) => body), causes: Object.values(causes) }
}

const five = [1, 2, 3, 4, 5].map((number) => crashingPod(number))
const withReceiver = (entry: string) => `route: { receiver: a }\nreceivers: [{ name: a, ${entry} }]`

test('Discord gets a sixth pod, and the explanation knows which pod was in no message', async () => {
  const discord = withReceiver('discord_configs: [{ webhook_url: "http://receiver.test" }]')
  const { bodies, causes } = await play(discord, [five, [crashingPod(6)]])
  expect(bodies.map(podsIn)).toEqual([[1, 2, 3, 4].map(podName), [6, 1, 2, 3].map(podName)])
  expect(causes.slice(3)).toEqual(
    ['notified at 30s', 'had no room', 'notified at 10m30s'].map((text) => expect.stringContaining(text)),
  )
})

test('Telegram gets the critical alert before five warnings', async () => {
  const telegram = withReceiver('telegram_configs: [{ bot_token: t, chat_id: 1 }]')
  const { bodies } = await play(telegram, [[...five, crashingPod(6, 'critical')]])
  expect(podsIn(`${bodies[0]}`)).toEqual([6, 1, 2, 3].map(podName))
})

test('max_alerts keeps a new alert, and the status stays firing while that alert fires', () =>
  timeline(config({ receivers: [webhook('a', { max_alerts: 3 })] }))
    .at('0s', post('A', 'B', 'C'))
    .at('2s', post('D'))
    .at('4s', post(...['A', 'B', 'C'].map(resolved)))
    .until('10s')
    .sends('1s /a first notification: A B C', '3s /a new alerts added: D A B', '5s /a some alerts resolved: D -A -B'))

test("the guide's payload has only the changes, and all alerts in a repeat", async () => {
  const blocks = codeBlocks(readFileSync('docs/guides/receivers.md', 'utf8'))
  const recipe = blocks.find(({ text }) => text.includes('.Alerts.New'))?.text ?? ''
  const ended = (number: number) => ({ ...crashingPod(number), endsAt: '2026-01-05T12:15:00Z' })
  const { bodies } = await play(
    recipe,
    [five.slice(0, 3), [crashingPod(4)], [ended(1)], [ended(2), crashingPod(5)]],
    5 * 3600,
  )
  const lists = bodies.map((body) =>
    [JSON.parse(body).firing, JSON.parse(body).resolved].map((alerts) =>
      alerts.map(({ labels }: (typeof five)[0]) => labels.pod.at(-2)).join(''),
    ),
  )
  expect(lists).toEqual([
    ['123', ''],
    ['4', ''],
    ['', '1'],
    ['5', '2'],
    ['345', ''],
  ])
})

test('the explanation says that a resolution was left out', async () => {
  const hook = withReceiver('webhook_configs: [{ url: "http://receiver.test", max_alerts: 1 }]')
  const { causes } = await play(hook, [five.slice(0, 2), [{ ...crashingPod(1), endsAt: '2026-01-05T12:10:00Z' }]])
  expect(causes[0]).toContain('notified at 30s: a later message had no room for its resolution')
})
