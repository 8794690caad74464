// The day that a time of day means, when a script or a person types the current minute.

import { expect, onTestFinished, test, vi } from 'vitest'
import { runCommand } from '../../../test/support/run-command.ts'
import { recordingServer } from '../../../test/support/servers/recording-server.ts'

const id = '00000000-0000-4000-8000-000000000000'
const status = { state: 'pending' }
const silence = { id, status, matchers: [], startsAt: '2027-02-01T00:00:00Z', endsAt: '2027-03-01T00:00:00Z' }

test.each([
  ['22:00:05', 'silence add A -c x --start=22:00', '"startsAt":"2027-01-15T22:00'],
  ['22:00:59', 'silence add A -c x --start=22:00', '"startsAt":"2027-01-15T22:00'],
  ['22:01:00', 'silence add A -c x --start=22:00', '"startsAt":"2027-01-15T22:00:00.000Z","endsAt":"2027-01-15T23:00'],
  ['22:05:00', 'silence add A -c x --start=22:00', '"startsAt":"2027-01-15T22:00'],
  ['22:05:01', 'silence add A -c x --start=22:00', '"startsAt":"2027-01-16T22:00'],
  ['22:03:00', 'silence add A -c x --start=22:00 -d 2m', '"startsAt":"2027-01-16T22:00'],
  ['22:03:00', 'silence add A -c x --start=22:00 --end=22:02', '16T22:00:00.000Z","endsAt":"2027-01-16T22:02'],
  ['22:03:00', 'silence add A -c x --start=22:00 --end=02:00', '15T22:00:00.000Z","endsAt":"2027-01-16T02:00'],
  ['22:03:00', `silence update ${id} --start=22:00`, '"startsAt":"2027-01-15T22:00'],
  ['22:01:00', 'override add a --by=b --start=22:00 -d 1h', '"startsAt":"2027-01-16T22:00'],
  ['00:00:05', 'silence add A -c x --start=00:00', '"startsAt":"2027-01-15T00:00'],
  ['00:00:05', 'silence add A -c x --start=23:59', '"startsAt":"2027-01-14T23:59'],
  ['22:00:05', `silence update ${id} --start=22:00`, '"startsAt":"2027-01-15T22:00'],
  ['22:00:05', 'override add a --by=b --start=22:00 -d 1h', '"startsAt":"2027-01-15T22:00'],
  ['22:00:05', 'alert add A --start=22:00', '"startsAt":"2027-01-15T22:00'],
  ['22:00:05', 'rota a --from=22:00', 'from=2027-01-15T22%3A00'],
  ['22:00:05', 'silence add A -c x --start=22:00 --end=22:00', '"endsAt":"2027-01-16T22:00'],
  ['22:00:05', 'alert add A --end=22:00', '"endsAt":"2027-01-16T22:00'],
])('at %s on 15 January, `%s` sends %s', async (now, line, expected) => {
  const server = await recordingServer(({ url }, response) =>
    url.endsWith(id) ? response.end(JSON.stringify(silence)) : response.writeHead(400).end(),
  )
  onTestFinished(() => server.close())
  vi.setSystemTime(`2027-01-15T${now}Z`)
  onTestFinished(() => void vi.useRealTimers())
  await runCommand([...line.split(' '), `--alertmanager.url=${server.url}`])
  expect(server.requests.map(({ url, body }) => url + body).join()).toContain(expected)
})

test.each([
  ['silence add A -c x --start=22:00', /^The silence starts now, because 2027-01-15 22:00/],
  ['silence add A -c x --start=21:00', /^The silence is not active yet: it starts at 2027-01-16 21:00/],
  [`silence update ${id} --start=21:00`, /^The silence is not active yet: it starts at 2027-01-16 21:00/],
  ['silence add A -c x --start=+2h', /^$/],
])('at 22:01, `%s` tells a script %s', async (line, expected) => {
  const server = await recordingServer(({ url }, response) =>
    response.end(JSON.stringify(url.endsWith(id) ? { ...silence, createdBy: '', comment: '' } : { silenceID: id })),
  )
  onTestFinished(() => server.close())
  vi.setSystemTime('2027-01-15T22:01:00Z')
  onTestFinished(() => void vi.useRealTimers())
  const { stderr } = await runCommand([...line.split(' '), `--alertmanager.url=${server.url}`])
  expect(stderr).toMatch(expected)
})
