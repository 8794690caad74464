// A service accepts a message that has lost a field. Those who check the receiver must still learn of the loss.

import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import { HttpFixture } from '../../support/integrations/http-network.ts'
import { startRouter } from '../../support/processes/alert-router.ts'
import { run } from '../../support/processes/child-process.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'

const fixture = new HttpFixture()
afterEach(() => fixture.close())

test("the history and `receiver test` report the error of a field's template", async () => {
  const slack = await fixture.serve((_, response) => response.end('ok'))
  await using scratch = await scratchDirectory()
  const configFile = await scratch.write(
    'alertmanager.yml',
    `route: { receiver: r, group_wait: 0s }
receivers: [{ name: r, slack_configs: [{ api_url: '${slack.url}', text: '{{ .CommonAnotations.summary }}' }] }]`,
  )
  const flags = ['--receiver-test.allow=127.0.0.1']
  await using router = await startRouter('tocsin', { configFile, directory: scratch.path, flags })
  await router.post('/api/v2/alerts', [{ labels: { a: 'b' } }])
  await expect
    .poll(async () => JSON.stringify(await router.get('/api/tocsin/v1/history')))
    .toContain('CommonAnotations')

  const tocsin = join(import.meta.dirname, '../../../bin/tocsin')
  expect(await run([tocsin, 'receiver', 'test', 'r', `--alertmanager.url=${router.url}`])).toMatchObject({
    code: 1,
    stdout: expect.stringMatching(/sent only in part: .*CommonAnotations/),
  })
})
