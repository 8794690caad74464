import { connect, type Socket } from 'node:net'
import { expect, test } from 'vitest'
import { type SmtpPeer, type SmtpScript, smtpPeer } from '../../../test/support/servers/smtp-peer.ts'
import type { MailServer } from '../mail.ts'
import { SmtpSession } from './smtp-session.ts'

const { signal } = new AbortController()
const mail = {
  from: 'a@example.org',
  to: ['b@example.org', 'c@example.org'],
  data: [Buffer.from('Subject: x\r\n'), Buffer.from('\r\n.\r\n')],
}

function socketTo({ port }: SmtpPeer): Promise<Socket> {
  return new Promise((resolve) => {
    const socket = connect(port, '127.0.0.1', () => resolve(socket))
  })
}

async function startSession(peer: SmtpPeer): Promise<SmtpSession> {
  const server: MailServer = {
    host: '127.0.0.1',
    port: String(peer.port),
    hello: 'client.example.org',
    encryption: 'none',
    tls: undefined,
    credentials: undefined,
  }
  return SmtpSession.start(await socketTo(peer), { server, tls: {}, signal })
}

test('sends several mails in one session, and doubles the dots at the start of lines', async () => {
  await using peer = await smtpPeer({ extensions: ['8BITMIME', 'AUTH PLAIN'] })
  const session = await startSession(peer)
  await session.deliver(mail, signal)
  await session.deliver(mail, signal)
  await session.quit(signal)
  const delivery = [
    'MAIL FROM:<a@example.org> BODY=8BITMIME',
    'RCPT TO:<b@example.org>',
    'RCPT TO:<c@example.org>',
    'DATA',
  ]
  expect(peer.sessions[0]?.lines).toEqual(['EHLO client.example.org', ...delivery, ...delivery, 'QUIT'])
  expect(peer.sessions[0]?.mails).toEqual(Array(2).fill('Subject: x\r\n\r\n..\r\n'))
  expect(session.mailCount).toBe(2)
})

test.each([
  ['a refusal', { RCPT: ['550 unknown'] }, 'RCPT for c@example.org was refused: 550 unknown', true],
  [
    'a closed connection',
    { DATA: ['hang up'] },
    'the server closed the connection instead of the reply to DATA',
    false,
  ],
] as const)('nodemailer passes on %s', async (_, replies: SmtpScript['replies'], message, isOpen) => {
  await using peer = await smtpPeer({ replies: { ...replies } })
  const session = await startSession(peer)
  await expect(session.deliver(mail, signal)).rejects.toThrow(message)
  expect(session.isOpen).toBe(isOpen)
})

test('authenticates with a server that offers its mechanisms in lower case', async () => {
  await using peer = await smtpPeer({ extensions: ['auth plain login'] })
  const session = await startSession(peer)
  const credentials = { username: 'u', identity: '', password: { text: 'p' }, secret: { text: '' } }
  await session.authenticate(credentials, { host: '127.0.0.1', signal })
  await session.quit(signal)
  expect(peer.sessions[0]?.lines).toContain(`AUTH PLAIN ${btoa('\0u\0p')}`)
})
