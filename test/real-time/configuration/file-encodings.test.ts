// Files that people write, as the editors and shells of other systems save them.

import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { startRouter } from '../../support/processes/alert-router.ts'
import { run } from '../../support/processes/child-process.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { openWebhookSink } from '../../support/servers/webhook-sink.ts'

const bin = join(import.meta.dirname, '../../../bin/tocsin')

describe.each<[string, (text: string) => Buffer]>([
  ['CR line ends and a byte order mark', (text) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r')}`)],
  ['UTF-16', (text) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le')],
])('%s', (_, encode) => {
  test('the server and a command read all their files', async () => {
    await using scratch = await scratchDirectory()
    await using sink = await openWebhookSink()
    const write = (name: string, text: string): string => {
      writeFileSync(join(scratch.path, name), encode(text))
      return join(scratch.path, name)
    }
    write('text.tmpl', '{{ define "text" }}from the template{{ end }}\n')
    write('part.yml', '# A part\nreceivers:\n  - name: from-the-part\n')
    const overlay = write(
      'overlay.yml',
      `# The overlay
include: part.yml
receivers:
  - name: hook
    webhook_configs: [{ body: { text: '{{ template "text" }}' } }]
`,
    )
    const configFile = write(
      'alertmanager.yml',
      `# The main file
templates: [text.tmpl]
route: { receiver: hook, group_wait: 0s }
receivers:
  - name: hook
    webhook_configs:
      - url_file: ${write('url', `${sink.url}\n`)}
        http_config: { authorization: { credentials_file: ${write('token', 'the-token\n')} } }
`,
    )
    const web = write('web.yml', '# Headers\nhttp_server_config:\n  headers: { X-Frame-Options: deny }\n')
    const flags = [`@${write('flags', `# Flags\n--config.overlay=${overlay}\n--web.config.file=${web}\n`)}`]
    await using router = await startRouter('tocsin', { configFile, directory: scratch.path, flags })
    await router.post('/api/v2/alerts', [{ labels: { alertname: 'Encoded' } }])
    expect(await sink.waitFor(() => true)).toMatchObject({
      payload: { text: 'from the template' },
      headers: { authorization: 'Bearer the-token' },
    })
    expect((await fetch(`${router.url}/-/healthy`)).headers.get('x-frame-options')).toBe('deny')
    expect(JSON.stringify(await router.get('/api/v2/status'))).toContain('from-the-part')

    mkdirSync(join(scratch.path, '.config/amtool'), { recursive: true })
    write('.config/amtool/config.yml', `# amtool\nalertmanager.url: ${router.url}\n`)
    expect((await run([bin, 'alert', 'query'], { env: { HOME: scratch.path } })).stdout).toContain('Encoded')
  })
})
