import type { ServerResponse } from 'node:http'
import { stripVTControlCharacters } from 'node:util'
import { expect, onTestFinished, test } from 'vitest'
import { bulk } from '../../../../test/support/bulk.ts'
import { runCommand } from '../../../../test/support/run-command.ts'
import { recordingServer } from '../../../../test/support/servers/recording-server.ts'

const alerts = [[], [], ['silence']].map((silencedBy, index) => ({
  fingerprint: `${index}`,
  labels: { alertname: 'DiskFull', instance: `db-${index}` },
  annotations: {},
  startsAt: '2026-01-05T12:00:00Z',
  endsAt: '2026-01-05T13:00:00Z',
  status: { state: silencedBy.length > 0 ? 'suppressed' : 'active', silencedBy, inhibitedBy: [] },
}))
const acknowledged = (response: ServerResponse) =>
  response.end(JSON.stringify(['1', '2'].map((fingerprint) => ({ fingerprint, createdBy: 'ops' }))))

async function list(line: string, respond: (response: ServerResponse) => unknown = acknowledged, columns = 200) {
  const server = await recordingServer(({ url }, response) =>
    url.startsWith('/api/v2/')
      ? response.end(JSON.stringify(url.includes('=nobody') ? [] : alerts))
      : respond(response),
  )
  onTestFinished(() => server.close())
  const argv = [...line.split(' '), `--alertmanager.url=${server.url}`]
  const { stdout, ...rest } = await runCommand(argv, undefined, { isTerminal: true, columns })
  return { ...rest, stdout: stripVTControlCharacters(stdout), requests: server.requests.length }
}

test('the list says who has acknowledged an alert', async () => {
  expect((await list('alert -a -s')).stdout.match(/instance=.*/g)).toEqual([
    'instance=db-0',
    'instance=db-1  (acknowledged by ops)',
    'instance=db-2  (silenced, acknowledged by ops)',
  ])
})

test.each([
  ['alert -o simple', 200],
  ['alert -o json', 200],
  ['amtool alert', 200],
  ['alert', 0],
])('%s with %i columns does not ask for acknowledgements', async (line, columns) => {
  expect(await list(line, acknowledged, columns)).toMatchObject({ code: 0, requests: 1 })
})

async function expectNoMarks(respond: (response: ServerResponse) => unknown) {
  const { stdout, ...rest } = await list('alert', respond)
  expect(rest).toMatchObject({ code: 0, stderr: '', requests: 2 })
  expect(stdout.match(/instance=.*/g)).toEqual(['instance=db-0', 'instance=db-1', 'instance=db-2  (silenced)'])
}

test.each<[string, (response: ServerResponse) => unknown]>([
  ['the 404 of an Alertmanager', (response) => response.writeHead(404).end('404 page not found\n')],
  ['a refusal', (response) => response.writeHead(403).end()],
  ['a login page', (response) => response.end('<html>')],
  ['another list', (response) => response.end(JSON.stringify(alerts))],
  ['a closed connection', (response) => response.destroy()],
])('after %s for the acknowledgements, the list has no marks', (_, respond) => expectNoMarks(respond))

test('the list does not wait for --timeout if the acknowledgements never come', bulk, () => expectNoMarks(() => {}))

test.each([
  ['alert -r nobody', /^No alerts to list\.\n.*rotas, escalation steps and fallbacks.*history --receiver=nobody`/],
  ['alert -r nobody.* DiskFull', /^No alert matches\..*\n.*history --receiver=NAME`/],
  ['alert -r nobody -o simple', /^$/],
  ['alert -r ops', /^$/],
])('the note of %s', async (line, note) => {
  expect((await list(line)).stderr).toMatch(note)
})
