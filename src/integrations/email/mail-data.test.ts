import { expect, test } from 'vitest'
import { MailData } from './mail-data.ts'

test('lines end with CRLF', () => {
  const mail = new MailData()
  mail.addLines('a\n.b\r\n')
  mail.addLines('.c')
  expect(Buffer.concat(mail.end()).toString()).toBe('a\r\n.b\r\n.c')
})

test('a large mail consists of several blocks, each with memory of its own', () => {
  const bytes = Buffer.from(Array.from({ length: 200_000 }, (_, i) => 48 + (i % 71)))
  const mail = new MailData()
  for (let i = 0; i < bytes.length; i += 30_000) mail.addLines(bytes.toString('latin1', i, i + 30_000))
  const blocks = mail.end()
  expect(blocks.length).toBeGreaterThan(1)
  expect(Buffer.concat(blocks).equals(bytes)).toBe(true)
  for (const { buffer, byteLength } of blocks) expect(buffer.byteLength).toBe(byteLength)
})
