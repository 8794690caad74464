// The steps of compose-check.ts that need no Docker. The tests run them too, so that a change cannot break that check
// unnoticed: `checkDemo` against `npm run demo`, and `layoutChecks` against the commands of the Dockerfile.

import { setTimeout as sleep } from 'node:timers/promises'

/** Commands that must succeed in the image. 65534 is the user of Alertmanager's image. */
export const layoutChecks = [
  { user: 1000, command: 'test -O /etc/alertmanager' },
  { user: 1000, command: 'touch /alertmanager/file' },
  { user: 65534, command: 'touch /alertmanager/file' },
]

/** A running demo, with the URLs of Tocsin and of the webhook. */
interface Demo {
  readonly tocsin: string
  readonly webhook: string
  mailSubjects(): Promise<readonly string[]>
}

interface ShownAlert {
  readonly labels: Readonly<Record<string, string>>
  readonly generatorURL?: string
  readonly status: { readonly inhibitedBy: readonly string[]; readonly silencedBy: readonly string[] }
}
interface NotifiedAlert {
  readonly status: string
  readonly labels: Readonly<Record<string, string>>
}

/** Rejects with what was missing. No one must have acknowledged or silenced the demo's alerts. */
export async function checkDemo(demo: Demo): Promise<void> {
  await checkAlertsOfPrometheus(demo)
  await checkPostedAlerts(demo)
}

async function checkAlertsOfPrometheus({ tocsin, webhook, mailSubjects }: Demo): Promise<void> {
  await step('alerts of Prometheus are shown', 60_000, async () => {
    const names = (await alerts(tocsin)).map(({ labels }) => labels.alertname)
    const missing = ['NodeDown', 'NetworkSlow', 'DiskFillingUp', 'BackupFinished'].filter(
      (name) => !names.includes(name),
    )
    return missing.length === 0 ? undefined : `to see ${missing}, there are: ${names}`
  })

  await step('the link Source of an alert opens', 1000, async () => {
    const source = (await alerts(tocsin)).find(({ labels }) => labels.alertname === 'NodeDown')?.generatorURL ?? ''
    // Debian's build of Prometheus has no web page, but it answers.
    return (await fetch(new URL('/-/ready', source))).ok ? undefined : `Prometheus at ${source}`
  })

  await step('the webhook is notified of NodeDown', 60_000, async () =>
    (await notifiedAlerts(webhook)).some(({ labels }) => labels.alertname === 'NodeDown')
      ? undefined
      : 'NodeDown at the webhook',
  )

  await step('the mailbox has a mail about DiskFillingUp', 60_000, async () => {
    const subjects = await mailSubjects()
    return subjects.some((subject) => /DiskFillingUp.*: \d+ new/.test(subject))
      ? undefined
      : `its subject among: ${subjects}`
  })

  // test/browser/escalation.test.ts follows the link of such a mail.
  await step('an alert is escalated by mail, and waits for the next step', 90_000, async () => {
    const subjects = await mailSubjects()
    if (!subjects.some((subject) => subject.startsWith('[ESCALATED] DiskFillingUp')))
      return `its subject among: ${subjects}`
    const steps = await json<readonly { next?: { receiver: string } }[]>(`${tocsin}/api/tocsin/v1/escalations`)
    return steps.some(({ next }) => next?.receiver === 'team-lead')
      ? undefined
      : `team-lead as the next step: ${JSON.stringify(steps)}`
  })

  await step('NetworkSlow is inhibited, and there was no notification of it', 1000, async () => {
    const slow = (await alerts(tocsin)).find(({ labels }) => labels.alertname === 'NetworkSlow')
    if (slow?.status.inhibitedBy.length !== 1) return `inhibitedBy to name NodeDown: ${JSON.stringify(slow)}`
    return (await notifiedAlerts(webhook)).some(({ labels }) => labels.alertname === 'NetworkSlow')
      ? 'no NetworkSlow at the webhook'
      : undefined
  })
}

async function checkPostedAlerts({ tocsin, webhook }: Demo): Promise<void> {
  // Only one of two alerts is silenced. When the other one has arrived, the silenced one would have arrived too.
  const run = `${Date.now()}`
  await post(`${tocsin}/api/v2/silences`, {
    matchers: [
      { name: 'alertname', value: 'Quiet', isRegex: false },
      { name: 'run', value: run, isRegex: false },
    ],
    startsAt: new Date().toISOString(),
    endsAt: new Date(Date.now() + 600_000).toISOString(),
    createdBy: 'compose-check',
    comment: 'shows that silences mute',
  })
  await post(
    `${tocsin}/api/v2/alerts`,
    ['Quiet', 'Loud'].map((alertname) => ({ labels: { alertname, run, team: 'platform' } })),
  )
  await step('a silence made over the API mutes', 60_000, async () => {
    const ofThisRun = (await notifiedAlerts(webhook)).filter(({ labels }) => labels.run === run)
    if (ofThisRun.some(({ labels }) => labels.alertname === 'Quiet')) return 'no Quiet at the webhook'
    if (!ofThisRun.some(({ labels }) => labels.alertname === 'Loud')) return 'Loud at the webhook'
    const quiet = (await alerts(tocsin)).find(({ labels }) => labels.run === run && labels.alertname === 'Quiet')
    return quiet?.status.silencedBy.length === 1
      ? undefined
      : `silencedBy to name the silence: ${JSON.stringify(quiet)}`
  })

  await step('an alert that resolves is notified as resolved', 60_000, async () => {
    const ends = new Date(Date.now() - 1000).toISOString()
    await post(`${tocsin}/api/v2/alerts`, [{ labels: { alertname: 'Loud', run, team: 'platform' }, endsAt: ends }])
    return (await notifiedAlerts(webhook)).some(({ status, labels }) => labels.run === run && status === 'resolved')
      ? undefined
      : 'Loud as resolved at the webhook'
  })

  const statuses = (await notifiedAlerts(webhook))
    .filter(({ labels }) => labels.run === run)
    .map(({ status }) => status)
  if (`${statuses}` !== 'firing,resolved') fail('each notification arrives once', `firing,resolved: ${statuses}`)
  pass('each notification arrives once')
}

/** Retries until nothing is missing. Fails with what is missing at the timeout. */
export async function step(name: string, patience: number, missing: () => Promise<string | undefined>): Promise<void> {
  const end = performance.now() + patience
  for (;;) {
    const still = await missing().catch((error: unknown) => String(error))
    if (still === undefined) return pass(name)
    if (performance.now() > end) return fail(name, still)
    await sleep(500)
  }
}

/** Reports a step that has passed. */
export function pass(name: string): void {
  process.stdout.write(`ok    ${name}\n`)
}

/** Throws an Error for a step that has failed. */
export function fail(name: string, expected: string): never {
  throw new Error(`${name}: expected ${expected}`)
}

async function alerts(tocsin: string): Promise<readonly ShownAlert[]> {
  return json(`${tocsin}/api/v2/alerts`)
}

async function notifiedAlerts(webhook: string): Promise<readonly NotifiedAlert[]> {
  const notifications = await json<readonly { readonly alerts: readonly NotifiedAlert[] }[]>(webhook)
  return notifications.flatMap((notification) => notification.alerts)
}

/** Gets JSON. Rejects unless the request succeeds. */
export async function json<T>(url: string): Promise<T> {
  const response = await fetch(url)
  if (!response.ok) throw new Error(`${url} answers ${response.status}`)
  return (await response.json()) as T
}

async function post(url: string, body: unknown): Promise<void> {
  const response = await fetch(url, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
  })
  if (!response.ok) fail(`POST ${url}`, `200, not ${response.status} ${await response.text()}`)
}
