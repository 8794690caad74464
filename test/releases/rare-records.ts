// Stored data that needs roles, a short retention or a limit, which the installation otherwise runs without.

import { hash } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Installation, until } from './installation.ts'
import type { DeletedSchedule } from './stored-state.ts'

const tokenOf = (name: string): string => name.padEnd(32, '-')
const author = { createdBy: 'operator', comment: 'planned' }
const teamIs = (value: string) => [{ name: 'team', value, isRegex: false, isEqual: true }]

/**
 * Restarts a server twice. Afterwards, `Forgotten` fires under a silence, and only an expired log entry says who has
 * its incident. The returned schedule is deleted: it has kept the comment `edited` of one window, and has spared the
 * silence of another, which is outside the bounds of the user who deleted it.
 */
export async function storeRareRecords(
  { url, received, restart }: Installation,
  folder: string,
): Promise<DeletedSchedule> {
  const tocsin = {
    tokens: ['admin', 'db'].map((name) => ({ name, sha256: hash('sha256', tokenOf(name)) })),
    role_bindings: [
      { role: 'admin', tokens: ['admin'] },
      { role: 'silencer', tokens: ['db'], matchers: ['team="backups"'] },
    ],
  }
  writeFileSync(join(folder, 'roles.yml'), JSON.stringify({ tocsin }))
  const limits = ['--data.retention=1s', '--data.maintenance-interval=1s', '--alerts.per-alertname-limit=1']
  await restart(0, ['--web.config.file=roles.yml', ...limits])
  const send = async (line: string, body?: unknown, user = 'admin'): Promise<string> => {
    const [method = '', path] = line.split(' ')
    const headers = {
      authorization: `Bearer ${tokenOf(user)}`,
      ...(body !== undefined && { 'content-type': 'application/json' }),
    }
    const response = await fetch(url + path, {
      method,
      headers,
      ...(body !== undefined && { body: JSON.stringify(body) }),
    })
    const text = await response.text()
    if (!response.ok) throw new Error(`${line}: ${response.status} ${text}`)
    return text
  }

  const endsAt = new Date(Date.now() + 30 * 86_400_000)
  await send('POST /api/v2/alerts', [
    { labels: { alertname: 'Forgotten', team: 'forgotten' }, startsAt: new Date(), endsAt },
  ])
  // The history records that this one is refused.
  await send('POST /api/v2/alerts', [{ labels: { alertname: 'Forgotten', team: 'refused' }, endsAt }])
  await until('/forgotten is notified', async () => received.some(({ path }) => path === '/forgotten'))
  await send('POST /api/v2/silences', { matchers: teamIs('forgotten'), startsAt: new Date(), endsAt, ...author })
  const collections = async () =>
    Number(/^alertmanager_nflog_gc_duration_seconds_count (\d+)/m.exec(await send('GET /metrics'))?.[1])
  const before = await collections()
  await until('the log entry has expired', async () => (await collections()) >= before + 3)

  const schedule = { matchers: teamIs('backups'), cron: '0 3 * * *', timeZone: 'UTC', duration: '2h', ...author }
  const { id } = JSON.parse(await send('POST /api/tocsin/v1/schedules', schedule))
  const [, edited, spared] = JSON.parse(await send('GET /api/v2/silences?filter=team=backups'))
  await send('POST /api/v2/silences', { ...edited, comment: 'edited' })
  await send('POST /api/v2/silences', { ...spared, matchers: teamIs('spared') })
  const deleted: DeletedSchedule = JSON.parse(await send(`DELETE /api/tocsin/v1/schedule/${id}`, undefined, 'db'))
  await restart(0)
  return deleted
}
