// Input that people and their programs really send. Tocsin accepts it, or names the mistake.

import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { type AlertRouter, startRouter } from '../../support/processes/alert-router.ts'
import { runCommand } from '../../support/run-command.ts'
import { type ScratchDirectory, scratchDirectory } from '../../support/scratch-directory.ts'
import { recordingServer } from '../../support/servers/recording-server.ts'

const answers: Record<string, string> = {
  dingtalk: '{"errcode":40035,"errmsg":"missing parameter json"}',
  wecom: '{"errcode":40008,"errmsg":"invalid message type"}',
  feishu: '{"code":19002,"data":{},"msg":"params error, msg_type need"}',
  keyword: '{"errcode":310000,"errmsg":"keywords not in content"}',
  busy: '{"errcode":130101,"errmsg":"send too fast"}',
  bridge: '{"code":200,"msg":"sent"}',
  gateway: '{"errcode":200000,"errmsg":"success"}',
}

const opened = new AsyncDisposableStack()
const logins: unknown[] = []
let scratch: ScratchDirectory
let router: AlertRouter

function writeLatin1(name: string, text: string): string {
  writeFileSync(join(scratch.path, name), text, 'latin1')
  return join(scratch.path, name)
}

beforeAll(async () => {
  scratch = opened.use(await scratchDirectory())
  const service = await recordingServer(({ url, headers }, response) => {
    logins.push(headers.authorization)
    response.end(answers[url.slice(1)])
  })
  opened.defer(() => service.close())
  const hook = (name: string, path = name, http_config = {}) => ({
    name,
    webhook_configs: [{ url: `${service.url}/${path}`, http_config }],
  })
  const password = writeLatin1('password', 'grün\r\n')
  const receivers = [
    ...Object.keys(answers).map((name) => hook(name)),
    hook('templated', 'hunter2hunter2/{{ .Labels.team }}'),
    hook('basic', '', { basic_auth: { username: 'u', password_file: password } }),
    hook('bearer', '', { authorization: { credentials_file: password } }),
    {
      name: 'owners',
      email_configs: [{ to: '{{ .CommonLabels.owner }}', from: 'a@example.org', smarthost: '127.0.0.1:1' }],
    },
  ]
  const routes = receivers.map(({ name }) => ({ matchers: [`alertname=${name}`], receiver: name }))
  const config = {
    templates: [writeLatin1('mail.tmpl', '\n{{ define "greeting" }}Grüße{{ end }}')],
    route: { receiver: 'bridge', group_wait: '0s', group_by: ['alertname, instance'], routes },
    receivers,
    inhibit_rules: [
      { source_matchers: ['alertname=HostDown'], target_matchers: ['severity=warning'], equal: ['site', 'instance'] },
      { source_matchers: ['a=b'], target_matchers: ['“a=c”'], equal: ['‘alertname’', '‘instance’'] },
    ],
  }
  const configFile = await scratch.write('alertmanager.yml', JSON.stringify(config, undefined, 1))
  const flags = ['--receiver-test.allow=127.0.0.1']
  router = opened.use(await startRouter('tocsin', { configFile, directory: scratch.path, flags }))
})
afterAll(() => opened.disposeAsync())

async function tocsin(...words: string[]) {
  const { code, stdout, stderr } = await runCommand([...words, `--alertmanager.url=${router.url}`])
  return { code, text: (stdout + stderr).replace(/\s+/g, ' ') }
}
const fire = (...sets: object[]) =>
  router.post(
    '/api/v2/alerts',
    sets.map((labels) => ({ labels })),
  )
const log = () => router.process.output()
const silence = { startsAt: new Date(), endsAt: new Date(Date.now() + 3_600_000), createdBy: 'test', comment: 'test' }
const matchers = (length: number) => Array.from({ length }, () => ({ name: 'a', value: 'z', isRegex: false }))
const schedule = { cron: '0 0 1 1 *', timeZone: 'UTC', duration: '1h', createdBy: 'test', comment: 'test' }

describe('a request', () => {
  test.each([
    ['/api/v2/alerts', 'application/json; charset = utf-8', [], 200],
    ['/api/v2/alerts', 'text/plain; charset = utf-8', [], 415],
    ['/api/tocsin/v1/schedules', 'application/json ; charset = utf-8', { ...schedule, matchers: matchers(1) }, 200],
    ['/-/reload', 'json', {}, 200],
  ])('to %s with the type %s', async (path, type, body, status) => {
    const init = { method: 'POST', headers: { 'content-type': type }, body: JSON.stringify(body) }
    expect((await fetch(router.url + path, init)).status).toBe(status)
  })

  const annotated = (annotations: object) =>
    router.post('/api/v2/silences', { ...silence, matchers: matchers(1), annotations })
  test.each<[string, number, (count: number) => Promise<Response>]>([
    [
      'matchers of a schedule',
      1000,
      (count) => router.post('/api/tocsin/v1/schedules', { ...schedule, matchers: matchers(count) }),
    ],
    ['annotations', 1000, (length) => annotated(Object.fromEntries(Array.from({ length }, (_, n) => [`a${n}`, 'x'])))],
    ['characters of annotations', 1_000_000, (count) => annotated({ a: 'x'.repeat(count - 1) })],
    ['filters', 10_000, (count) => fetch(`${router.url}/api/v2/alerts?${'filter=a=b&'.repeat(count)}`)],
  ])('has a limit for the %s', async (_, limit, send) => {
    expect((await send(limit)).status).toBe(200)
    const refused = await send(limit + 1)
    expect([refused.ok, await refused.text()]).toEqual([false, expect.stringContaining(` ${limit} `)])
  })
})

describe('a receiver', () => {
  test.each([
    ['dingtalk', /missing parameter json.*dingtalk\.yml/],
    ['wecom', /invalid message type.*wecom-robot\.yml/],
    ['feishu', /msg_type need.*feishu\.yml/],
    ['keyword', /not in content.*the robot's key, keywords/],
    ['busy', /send too fast.*rate_limit/],
    ['templated', /can't evaluate field Labels/],
  ])('%s shows its error in the log, the explanation and a test', async (alertname, error) => {
    await fire({ alertname })
    await expect.poll(log).toMatch(error)
    await expect.poll(async () => (await tocsin('explain', alertname)).text).toMatch(error)
    expect(await tocsin('receiver', 'test', alertname)).toEqual({ code: 1, text: expect.stringMatching(error) })
    expect(log()).not.toContain('hunter2')
  })

  test.each(['bridge', 'gateway'])('%s, whose success only looks like the error of a robot, works', async (name) => {
    expect(await tocsin('receiver', 'test', name)).toMatchObject({ code: 0 })
  })

  test.each([
    ['basic', `Basic ${btoa('u:grün')}`],
    ['bearer', 'Bearer grün'],
  ])('%s sends the bytes of a password in Windows-1252', async (alertname, header) => {
    await fire({ alertname })
    await expect.poll(() => logins).toContain(header)
  })

  test('whose address differs within a group is pointed to group_by', async () => {
    await fire({ alertname: 'owners', owner: 'a@example.org' }, { alertname: 'owners', owner: 'b@example.org' })
    await expect.poll(log).toMatch(/to is empty.*group_by/)
  })
})

describe('check-config', () => {
  test.each([
    ['Did you mean equal: [alertname, instance]?', true],
    ['Did you mean group_by: [alertname, instance]?', true],
    ['line 2 is not UTF-8', true],
    ['Write .CommonLabels', true],
    ['a curly quote is part of the label name', false],
  ])('passes with the hint "%s"', async (hint, isLogged) => {
    const { code, text } = await tocsin('check-config', '--strict', join(scratch.path, 'alertmanager.yml'))
    expect({ code, text }).toEqual({ code: 0, text: expect.stringContaining(hint) })
    expect(text).not.toContain('hunter2')
    expect(log().includes(hint)).toBe(isLogged)
  })

  test.each(['tls_config', 'require_tls'])("points %s in global to mail's key", async (key) => {
    const file = await scratch.write(
      'tls.yml',
      `global: { ${key}: {} }\nroute: { receiver: a }\nreceivers: [{ name: a }]`,
    )
    expect((await tocsin('check-config', file)).text).toContain(`For email, use smtp_${key}`)
  })
})

describe('a silence', () => {
  test.each([
    [['silence', 'add', 'x=y', '--duration=1M'], 1, '1m for a minute, or 30d for a month'],
    [['silence', 'add', 'x=y', '--duration=1H30M'], 0, '-'],
    [['silence', 'add', 'job~node'], 1, 'is no valid matcher'],
    [['silence', 'add', 'job=~*node'], 1, 'is no valid matcher (error parsing regexp: missing argument to repetition'],
    [['silence', 'add', '{}'], 1, 'is no valid matcher'],
    [['amtool', 'silence', 'add', 'job~node'], 0, 'warning: job~node is no valid matcher'],
  ])('%j', async (words, code, text) => {
    expect(await tocsin(...words, '--comment=test')).toEqual({ code, text: expect.stringContaining(text) })
  })

  test.each(['', 'ALERTS'])('takes matchers in %s{…}', async (name) => {
    const { text: id } = await tocsin('silence', 'add', `${name}{job="node",team=~"db\\\\d"}`, '--comment=test')
    const expected = [
      { name: 'job', value: 'node' },
      { name: 'team', value: 'db\\d', isRegex: true },
    ]
    expect(await router.get(`/api/v2/silence/${id.trim()}`)).toMatchObject({ matchers: expected })
  })

  test('is imported from Windows-1252 with a warning', async () => {
    const file = writeLatin1('silences.json', JSON.stringify([{ ...silence, matchers: matchers(1), comment: 'für' }]))
    expect(await tocsin('silence', 'import', file)).toEqual({
      code: 0,
      text: expect.stringContaining('line 1 is not UTF-8'),
    })
  })
})

test('an explanation names the label of equal that keeps the nearest source from inhibiting', async () => {
  await fire(
    ...['web-1:9100', 'db-1:9100'].map((instance) => ({ alertname: 'HostDown', site: 'eu', instance })),
    { alertname: 'Lag', severity: 'warning', site: 'eu', instance: 'db-1:9187' },
    { alertname: 'Inhibited', severity: 'warning', site: 'eu', instance: 'db-1:9100' },
    { alertname: 'NoTarget', site: 'eu', instance: 'db-1:9187' },
  )
  expect((await tocsin('explain', 'Lag')).text).toMatch(
    /HostDown is firing.*equal: instance is "db-1:9187" here, and "db-1:9100" there\./,
  )
  for (const name of ['Inhibited', 'NoTarget'])
    expect((await tocsin('explain', name)).text).not.toContain('does not inhibit')
})
