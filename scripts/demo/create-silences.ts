// The silences with which the demo starts: two active ones, one for tomorrow, and one for every night.

import { day, hour } from '../../src/model/time/instant.ts'
import type { AlertRouter } from '../../test/support/processes/alert-router.ts'

const silences = [
  { name: 'alertname', value: 'CPUThrottlingHigh', from: 0, to: 3 * day, comment: 'The next rollout raises the limit' },
  { name: 'namespace', value: 'catalogue', from: 0, to: 2 * hour, comment: 'The search index is being rebuilt' },
  { name: 'job', value: 'kubelet', from: day, to: day + 4 * hour, comment: 'Upgrade of Kubernetes' },
]

/** Rejects if the server refuses one of them. */
export async function createSilences(tocsin: AlertRouter): Promise<void> {
  const create = async (path: string, matcher: object, rest: object): Promise<void> => {
    const response = await tocsin.post(path, {
      matchers: [{ ...matcher, isRegex: false }],
      createdBy: 'on-call',
      ...rest,
    })
    if (!response.ok) throw new Error(`POST ${path}: ${await response.text()}`)
  }
  for (const { from, to, comment, ...matcher } of silences) {
    const period = { startsAt: new Date(Date.now() + from), endsAt: new Date(Date.now() + to) }
    await create('/api/v2/silences', matcher, { ...period, comment })
  }
  const nightly = { cron: '0 2 * * *', duration: '1h', comment: 'Nightly backup' }
  await create('/api/tocsin/v1/schedules', { name: 'namespace', value: 'backups' }, nightly)
}
