// The web page of a server that has the alerts of two Kubernetes clusters, 40 silences and a schedule.

import { hour } from '../../../src/model/time/instant.ts'
import { type PageFixture, type PageFixtureOptions, pageFixture } from '../page-fixture.ts'
import { recordingServer } from '../servers/recording-server.ts'
import { clusterAlerts } from './cluster-alerts.ts'

/** `db` escalates to `secondLine` at once. `platform` fails, and `fallback` stands in for it. */
export const receivers = {
  db: 'database-reliability-primary-on-call',
  secondLine: 'database-reliability-second-line',
  lead: 'database-reliability-engineering-lead',
  shop: 'storefront-and-checkout-on-call',
  platform: 'platform-infrastructure-chat-channel',
  fallback: 'platform-infrastructure-mailing-list',
}

function configuration(url: string): string {
  const { db, secondLine, lead, shop, platform, fallback } = receivers
  return `
route:
  receiver: ${platform}
  group_by: [alertname, cluster]
  group_wait: 1s
  routes:
    - matchers: [team="db"]
      receiver: ${db}
      escalate:
        - { after: 1s, receiver: ${secondLine} }
        - { after: 30m, receiver: ${lead} }
    - { matchers: [team="shop"], receiver: ${shop} }
    - { matchers: [alertname="Watchdog"], receiver: blackhole }
receivers:
  - name: blackhole
  - name: ${platform}
    webhook_configs: [{ url: '${url}/down' }]
    fallback: ${fallback}
    fallback_after: 1s
${[db, secondLine, lead, shop, fallback].map((name) => `  - { name: ${name}, acknowledge_links: true, webhook_configs: [{ url: '${url}' }] }`).join('\n')}
`
}

export interface ClusterPage extends PageFixture {
  /** Returns the address to which the first message about an alert with this name links. */
  acknowledgeLink(alertname: string): string
}

/** Resolves when the step and the fallback have been notified of all their groups. */
export async function clusterPage(options: Pick<PageFixtureOptions, 'writeHistory'> = {}): Promise<ClusterPage> {
  await using opened = new AsyncDisposableStack()
  const messages: string[] = []
  const settled = Promise.withResolvers<void>()
  const sentTo = (name: string): number => messages.filter((text) => JSON.parse(text).receiver === name).length
  const service = await recordingServer(({ url, body }, response) => {
    // As with many services, no two errors have the same text.
    response.writeHead(url === '/down' ? 503 : 200).end(`request ${messages.length}`)
    messages.push(String(body))
    if (sentTo(receivers.secondLine) >= 4 && sentTo(receivers.fallback) >= 5) settled.resolve()
  })
  opened.defer(() => service.close())
  const fixture = opened.use(await pageFixture({ ...options, configuration: configuration(service.url) }))
  await createSilences(fixture)
  await fixture.fire(...clusterAlerts)
  await settled.promise
  const resources = opened.move()
  return {
    ...fixture,
    acknowledgeLink: (alertname) =>
      /\/acknowledge\/[^"]+/.exec(messages.filter((text) => text.includes(alertname)).join())?.[0] ?? '',
    [Symbol.asyncDispose]: () => resources.disposeAsync(),
  }
}

async function createSilences({ router }: PageFixture): Promise<void> {
  const matchersOf = (labels: object) =>
    Object.entries(labels).map(([name, value]) => ({ name, value, isRegex: false }))
  const throttled = clusterAlerts.filter(({ labels }) => labels.severity === 'info').slice(0, 40)
  for (const [index, { labels }] of throttled.entries()) {
    await router.post('/api/v2/silences', {
      matchers: matchersOf(labels),
      startsAt: new Date().toISOString(),
      endsAt: new Date(Date.now() + (index + 1) * 2 * hour).toISOString(),
      createdBy: 'platform-on-call',
      comment: `OPS-${400 + index}: gets a higher limit with the next rollout`,
    })
  }
  await router.post('/api/tocsin/v1/schedules', {
    matchers: matchersOf({ namespace: 'reporting' }),
    cron: '0 23 * * *',
    duration: '1h',
    createdBy: 'database-on-call',
    comment: 'Nightly reindexing',
  })
}
