// A silence with several sets of matchers and with matchers for receivers, which only Alertmanager's own format can
// express.
// @module-tag browser

import { mkdir, writeFile } from 'node:fs/promises'
import { expect, test } from 'vitest'
import { silenceRow } from '../../src/alerting/silences/silence-row.ts'
import { encodeSilence } from '../../src/alerting/silences/silence-snapshot.ts'
import { LabelSet } from '../../src/model/labels/label-set.ts'
import { Matcher } from '../../src/model/matchers/matcher.ts'
import type { Silence } from '../../src/model/silence.ts'
import { hour } from '../../src/model/time/instant.ts'
import { timestampOf } from '../../src/model/time/timestamp.ts'
import { openPage } from '../support/page-fixture.ts'
import { dataDirectory, startRouter } from '../support/processes/alert-router.ts'
import { openBrowser } from '../support/processes/browser.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'

test('the API finds the silence by any set, and the page shows all of them', async () => {
  const now = timestampOf(Date.now())
  const silence: Silence = {
    id: crypto.randomUUID(),
    matchers: [new Matcher('=', 'job', 'api')],
    extension: {
      alternatives: [[new Matcher('=', 'job', 'db')]],
      receivers: [[new Matcher('=', 'team', 'night')]],
      unknown: new Uint8Array(),
    },
    startsAt: now,
    updatedAt: now,
    endsAt: timestampOf(now.at + hour),
    createdBy: 'me',
    comment: 'maintenance',
    annotations: LabelSet.empty,
  }
  await using scratch = await scratchDirectory()
  const configFile = await scratch.write('alertmanager.yml', 'route: { receiver: ops }\nreceivers: [{ name: ops }]\n')
  const data = dataDirectory('tocsin', scratch.path)
  await mkdir(data, { recursive: true })
  await writeFile(`${data}/silences`, encodeSilence(silenceRow(silence, hour)))
  await using router = await startRouter('tocsin', { configFile, directory: scratch.path })
  expect(await router.get('/api/v2/silences?filter=job=db')).toMatchObject([
    {
      matchers: [{ value: 'api' }],
      alternativeMatchers: [[{ value: 'db' }]],
      receiverMatchers: [[{ value: 'night' }]],
    },
  ])
  expect(await router.get('/api/v2/silences?filter=job=db&filter=job=api')).toEqual([])

  await using browser = await openBrowser()
  await using opened = await openPage(browser, `${router.url}/#/silences`)
  await opened.page.locator('button[data-silence]').click()
  await expect
    .poll(() => opened.page.locator('main').textContent())
    .toMatch(/api"?orjob.+db"?Only for receiversteam.+night/)
})
