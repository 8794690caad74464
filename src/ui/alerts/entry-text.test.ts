import { expect, test } from 'vitest'
import { type StoredEntry, sentByOther } from '../../features/history/history-entry.ts'
import { historyText } from '../../features/history/history-text.ts'
import { historyKinds } from '../../features/history/schema.ts'
import { entryText } from './entry-text.ts'

const plain = { createdBy: 'ana', comment: 'known', file: 'a.yml', attempts: 1 }
const full = {
  ...plain,
  attempts: 3,
  endsAt: '2026-01-05T12:00:00Z',
  by: ['a', 'b'],
  error: 'refused',
  insteadOf: 'c',
  author: 'jo',
  overrideReason: 'why',
  replacedBy: 'd',
  rota: 'primary',
}

test.each(historyKinds)("in English, the sentence for %s is the server's", (kind) => {
  for (const reason of [
    'first notification',
    sentByOther,
    'acknowledged',
    'silenced',
    'inhibited',
    'muted',
    'inactive',
  ]) {
    for (const fields of [plain, full, { ...full, isSentByOther: true, hasArrivedEnded: true, fallbackFor: 'db' }]) {
      const details = { ...fields, reason }
      const entry = { kind, receiver: 'ops', integration: 'email[0]', times: details.attempts }
      const stored = { ...entry, details } as unknown as StoredEntry // the function reads nothing else
      expect(entryText({ ...entry, ...details, text: '' })).toBe(historyText(stored))
    }
  }
})
