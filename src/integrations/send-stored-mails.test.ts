import { expect, test } from 'vitest'
import { ManualClock } from '../../test/support/manual-clock.ts'
import { memoryStorage } from '../../test/support/storage/memory-storage.ts'
import { hour, minute } from '../model/time/instant.ts'
import { Logger } from '../platform/telemetry/logger.ts'
import type { MailServer, MailTransport } from './mail.ts'
import { sendStoredMails } from './send-stored-mails.ts'

async function withStored(texts: readonly string[], refusals: number) {
  const clock = new ManualClock()
  const storage = memoryStorage()
  const table = storage.table('deferred_mails', { survives: 'process crash', decode: (row) => row as never })
  const envelope = { conversation: 'group', from: 'a@x', to: ['b@x'], server: 'relay:25' }
  const times = { updatedAt: clock.now(), expiresAt: clock.now() + hour }
  await table.put(texts.map((text, key) => ({ key: `${key}`, ...times, ...envelope, data: btoa(text) }) as never))
  const sent: string[] = []
  const log: string[] = []
  let attempts = 0
  const mail: MailTransport = {
    serverNamed: () => ({}) as MailServer,
    async send({ data }) {
      if (attempts++ < refusals) return { sent: false, retry: true, error: '450 greylisted' }
      sent.push(Buffer.concat(data).toString())
      return { sent: true }
    },
  }
  const logger = new Logger({ level: 'info', format: 'logfmt', clock, sink: { write: (line) => void log.push(line) } })
  sendStoredMails({ clock, logger, storage, mail })
  return { clock, table, sent, log }
}

test('sends the mails in their order, without the doubled dots, and removes them', async () => {
  const { clock, table, sent } = await withStored(['firing\r\n..\r\n...a..b\r\n', 'resolved\r\n'], 1)
  await clock.advance(minute)
  expect(sent).toEqual(['firing\r\n.\r\n..a..b\r\n', 'resolved\r\n'])
  expect(table.all()).toEqual([])
})

test('gives a mail up when its time has run out', async () => {
  const { clock, table, log } = await withStored(['firing\r\n'], 1000)
  await clock.advance(hour + 2 * minute)
  expect(log).toEqual([expect.stringMatching(/A deferred mail was given up.*450 greylisted/)])
  expect([table.all(), clock.pending]).toEqual([[], 0])
})
