import { describe, expect, test } from 'vitest'
import { decodeEmail, emailDelivery, noNetwork } from '../../../test/support/integrations/email-fixture.ts'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import type { MailProgress } from '../../model/notification.ts'
import { bindIntegration } from '../integration.ts'
import type { MailResult, MailServer, OutgoingMail } from '../mail.ts'
import type { Payload } from '../rendering/payload.ts'
import { email } from './email.ts'

/** Replaces the template engine: renders one variable, and fails on demand. */
function render(text: string, payload: Payload): string {
  if (text.includes('{{ fail }}')) throw new Error('template: :1: no')
  return text.replaceAll('{{ alertname }}', payload.commonLabels.get('alertname'))
}

async function send(
  options: Readonly<Record<string, unknown>>,
  outcome: MailResult = { sent: true },
  progress?: MailProgress,
) {
  const sent: { mail: OutgoingMail; server: MailServer }[] = []
  const config = decodeEmail(JSON.stringify({ to: 'to@x', from: 'from@x', smarthost: 'mail:25', html: '', ...options }))
  const integration = bindIntegration(
    email,
    { name: 'email', index: 0, sendResolved: false, config },
    {
      externalURL: 'http://am',
      clock: new ManualClock(),
      network: noNetwork,
      createRenderers: () => ({
        render,
        renderHtml: render,
        writeHtml(text, payload, write) {
          const html = render(text, payload)
          write('[')
          write(`${html}]`)
        },
      }),
      mail: {
        send: async (mail, server) => {
          sent.push({ mail, server })
          return outcome
        },
      },
    },
  )
  const result = await integration.send(
    { ...emailDelivery({ alertname: 'Disk' }), progress },
    new AbortController().signal,
  )
  return { result, sent }
}

function textOf(mail: OutgoingMail | undefined): string {
  return Buffer.concat(mail?.data ?? []).toString()
}

test('renders every template, and that of the HTML with writeHtml', async () => {
  const { result, sent } = await send({
    to: '{{ alertname }}@x, other@x',
    from: 'Am <{{ alertname }}@y>',
    headers: { Subject: 's {{ alertname }}', 'x-a': 'h {{ alertname }}' },
    text: 't {{ alertname }}',
    html: 'h {{ alertname }}',
  })
  expect(result).toMatchObject({ sent: true })
  const mail = sent[0]?.mail
  expect(mail).toMatchObject({ from: 'Disk@y', to: ['Disk@x', 'other@x'] })
  for (const line of [
    'Subject: s Disk',
    'To: Disk@x, other@x',
    'From: Am <Disk@y>',
    'X-A: h Disk',
    't Disk',
    '[h Disk]',
  ])
    expect(textOf(mail).split('\r\n')).toContain(line)
})

test('each mail has its own Message-Id and boundary', async () => {
  const messages = [await send({}), await send({})].map(({ sent }) => textOf(sent[0]?.mail))
  expect(new Set(messages.map((message) => /Message-Id: (.*)/.exec(message)?.[1])).size).toBe(2)
  expect(new Set(messages.map((message) => /boundary=(.*)/.exec(message)?.[1])).size).toBe(2)
})

describe('an invalid mail is neither sent nor retried', () => {
  test.each([
    [{ from: '{{ fail }}' }, 'the template of from failed: template: :1: no'],
    [{ to: '{{ fail }}' }, 'the template of to failed: template: :1: no'],
    [{ headers: { Cc: '{{ fail }}' } }, 'the template of the header Cc failed: template: :1: no'],
    [{ from: 'a@x, b@x' }, 'from must contain exactly one address, and contains 2'],
    [{ from: 'undisclosed-recipients:;' }, 'from must contain exactly one address, and contains 0'],
    [{ to: '@example.org' }, expect.stringMatching(/^the part of to before the @ is empty .*group_by$/)],
    [{ from: 'Am' }, 'invalid address in from: missing @ at the end'],
    [
      { to: ' ' },
      'to is empty after templating; check that the alerts have the labels that it uses, or give it a default with "or". .CommonLabels lacks a label in which the alerts of a group differ, so add that label to group_by',
    ],
  ])('%j', async (options, error) => {
    const { result, sent } = await send(options)
    expect(result).toEqual({ sent: false, retry: false, reason: 'other', error })
    expect(sent).toEqual([])
  })
})

test('a deferred mail goes only to the recipients that do not have it yet', async () => {
  const { sent } = await send({ to: 'a@x, b@x, c@x' }, { sent: true }, { done: ['a@x', 'c@x'], deferred: ['b@x'] })
  expect(sent.map(({ mail }) => mail.to)).toEqual([['b@x']])
})

test('a failure of the transport is returned', async () => {
  const { result } = await send({}, { sent: false, retry: true, error: 'MAIL was refused: 550 no' })
  expect(result).toMatchObject({ sent: false, retry: true, reason: 'other', error: 'MAIL was refused: 550 no' })
})

test('joins the lines of headers and addresses', async () => {
  const { sent } = await send({
    to: 'a@x,\n  B\n  <b@x>\n',
    from: 'from@x\n',
    headers: { Subject: '\n  {{ alertname }}\r\n\n  is full\n' },
  })
  expect(sent[0]?.mail).toMatchObject({ from: 'from@x', to: ['a@x', 'b@x'] })
  expect(textOf(sent[0]?.mail)).toMatch(/^Subject: Disk is full\r\nTo: a@x, B <b@x>\r\nFrom: from@x\r\n/)
})

test.each(['\n', '\r', '\r\n', '\r\n\r\n'])('%j adds no header and no recipient', async (lineBreak) => {
  const { sent } = await send({ headers: { Subject: `a${lineBreak}Bcc: b@x`, Cc: `a@x${lineBreak}Bcc: b@x` } })
  expect(sent[0]?.mail.to).toEqual(['to@x'])
  expect(textOf(sent[0]?.mail)).not.toMatch(/^Bcc/m)
  for (const rest of ['b@x', 'Bcc: b@x', 'Bcc: b@x;', 'RCPT TO:<b@x>'])
    expect(await send({ to: `a@x${lineBreak}${rest}` })).toMatchObject({ result: { sent: false }, sent: [] })
})
