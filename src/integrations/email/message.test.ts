import PostalMime from 'postal-mime'
import { describe, expect, test } from 'vitest'
import { composeMail, type MailContent, mailDate, mailHeaders, threadId, type WriteBody } from './message.ts'

const metadata = { now: Date.UTC(2026, 0, 5, 23, 30), utcOffset: 60, messageId: '<id@host>', boundary: 'b' }

function writerOf(...parts: readonly string[]): WriteBody {
  return (write) => parts.forEach(write)
}

function linesOf(content: MailContent): readonly string[] {
  return Buffer.concat(composeMail(content, metadata)).toString().split('\r\n')
}

describe('a mail', () => {
  test('has its text before its HTML', () => {
    const headers = new Map([['Subject', 'Grüße']])
    const content = { headers, thread: undefined, text: writerOf('é'), html: writerOf('<', 'p>') }
    expect(linesOf(content)).toEqual([
      'Subject: =?utf-8?q?Gr=C3=BC=C3=9Fe?=',
      'Message-Id: <id@host>',
      'Date: Tue, 06 Jan 2026 00:30:00 +0100',
      'Content-Type: multipart/alternative; boundary=b',
      'MIME-Version: 1.0',
      '',
      '--b',
      'Content-Transfer-Encoding: quoted-printable',
      'Content-Type: text/plain; charset=UTF-8',
      '',
      '=C3=A9',
      '--b',
      'Content-Transfer-Encoding: quoted-printable',
      'Content-Type: text/html; charset=UTF-8',
      '',
      '<p>',
      '--b--',
      '',
    ])
  })

  test.each([
    ['110 Chinese characters', '磁盘'.repeat(55)],
    ['many words', 'disk  full '.repeat(200).trim()],
    ['one long word', 'x'.repeat(2000)],
    ['a long gap', `a${' '.repeat(2000)}b`],
  ])('has no line above 998 octets, and keeps a subject of %s', async (_, subject) => {
    const to = Array.from({ length: 100 }, (_, index) => `person-${index}@example.org`)
    const headers = new Map(Object.entries({ Subject: subject, To: to.join() }))
    const lines = linesOf({ headers, thread: undefined, text: undefined, html: undefined })
    expect(Math.max(...lines.map((line) => Buffer.byteLength(line)))).toBeLessThanOrEqual(998)
    const parsed = await PostalMime.parse(lines.join('\r\n'))
    expect(parsed.subject?.replace(/ +/g, ' ')).toBe(subject.replace(/ +/g, ' '))
    expect(parsed.to?.map(({ address }) => address)).toEqual(to)
  })

  test('may have no part, its own Message-Id, and a thread', () => {
    const headers = new Map([['Message-Id', '<own>']])
    expect(linesOf({ headers, thread: '<t>', text: undefined, html: undefined })).toEqual([
      'Message-Id: <own>',
      'References: <t>',
      'In-Reply-To: <t>',
      'Date: Tue, 06 Jan 2026 00:30:00 +0100',
      'Content-Type: multipart/alternative; boundary=b',
      'MIME-Version: 1.0',
      '',
      '',
      '--b--',
      '',
    ])
  })
})

test.each([
  [0, 'Mon, 05 Jan 2026 23:30:00 +0000'],
  [60, 'Tue, 06 Jan 2026 00:30:00 +0100'],
  [-210, 'Mon, 05 Jan 2026 20:00:00 -0330'],
])('a date %i minutes east of UTC', (utcOffset, expected) => {
  expect(mailDate(metadata.now, utcOffset)).toBe(expected)
})

test.each([
  [{ enabled: false, threadByDate: 'daily' }, undefined],
  [{ enabled: true, threadByDate: 'daily' }, '<alert-5feceb66ffc86f38-2026-01-06@alertmanager>'],
  [{ enabled: true, threadByDate: 'none' }, '<alert-5feceb66ffc86f38-@alertmanager>'],
])('the thread for %j', (threading, expected) => {
  expect(threadId('0', threading, metadata)).toBe(expected)
})

test('configured headers replace the defaults', () => {
  const headers = new Map([
    ['To', 'everybody'],
    ['X-A', '1'],
  ])
  expect([...mailHeaders({ headers, to: 'to', from: 'from' })]).toEqual([
    ['Subject', '{{ template "email.default.subject" . }}'],
    ['To', 'everybody'],
    ['From', 'from'],
    ['X-A', '1'],
  ])
})
