// A stored silence with a regular expression that 0.17.0 has accepted, and re2js no longer does.

import { expect, test } from 'vitest'
import { decodeSilence, encodeSilence, silenceRow } from '../../../src/alerting/silences/silence-row.ts'
import { LabelSet } from '../../../src/model/labels/label-set.ts'
import { Matcher } from '../../../src/model/matchers/matcher.ts'
import { day } from '../../../src/model/time/instant.ts'
import { timestampOf } from '../../../src/model/time/timestamp.ts'
import { ManualClock } from '../../support/manual-clock.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { memoryStorage } from '../../support/storage/memory-storage.ts'
import { virtualApp } from '../../support/virtual-app.ts'

test('a silence with 300 nested groups is reported at the start, stays listed, and hides no alert', async () => {
  await using scratch = await scratchDirectory()
  const clock = new ManualClock(Date.UTC(2026, 0, 5))
  const now = timestampOf(clock.now())
  const matchers = [Matcher.lazy('=~', 'team', `${'('.repeat(300)}d.${')'.repeat(300)}`)]
  const times = { startsAt: now, updatedAt: now, endsAt: timestampOf(now.at + day) }
  const silence = { id: 'deep', matchers, ...times, createdBy: 'a', comment: 'b', annotations: LabelSet.empty }
  const storage = memoryStorage()
  await storage
    .table('silences', { survives: 'power loss', decode: decodeSilence, encode: encodeSilence })
    .put([silenceRow(silence, day)])
  const log: string[] = []
  const file = await scratch.write('am.yml', 'route: {receiver: a}\nreceivers: [{name: a}]')
  const app = await virtualApp([`--config.file=${file}`], {
    clock,
    openStorage: async () => storage,
    logSink: { write: (line) => void log.push(line) },
  })
  await using _closed = { [Symbol.asyncDispose]: () => app.close() }
  expect(log.join()).toMatch(/A silence matches no alert.* id=deep .*more than 249 nested groups/)
  await app.server.inject({ method: 'POST', url: '/api/v2/alerts', payload: [{ labels: { team: 'db' } }] })
  for (const url of ['/api/v2/silences', '/api/v2/alerts'])
    expect((await app.server.inject({ url })).json()).toMatchObject([{ status: { state: 'active' } }])
})
