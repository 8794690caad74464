import { createHmac } from 'node:crypto'
import { describe, expect, test } from 'vitest'
import { authenticate, type Credentials } from './authenticate.ts'
import type { SmtpReply } from './smtp-reply.ts'

const both: Credentials = { username: 'user', identity: '', password: { text: 'password' }, secret: { text: 'secret' } }
const encrypted = { host: 'mail', isEncrypted: true, offersStartTls: true }

function base64(text: string): string {
  return Buffer.from(text).toString('base64')
}

/** Authenticates with a server that gives these replies in turn. */
async function authenticateWith(
  offered: string,
  replies: readonly string[],
  options: { readonly credentials?: Partial<Credentials>; readonly server?: typeof encrypted } = {},
): Promise<{ sent: readonly string[]; error: string | undefined }> {
  const sent: string[] = []
  const command = async (line: string): Promise<SmtpReply> => {
    sent.push(line)
    const text = replies[sent.length - 1] ?? '500 what?'
    return { status: Number(text.slice(0, 3)), text }
  }
  const credentials = { ...both, ...options.credentials }
  const attempt = authenticate(command, {
    offered: offered.split(' '),
    credentials,
    server: options.server ?? encrypted,
  })
  const error = await attempt.then(
    () => undefined,
    (reason: Error) => reason.message,
  )
  return { sent, error }
}

const digest = createHmac('md5', 'secret').update('<1@x>').digest('hex')
const prompts = [`334 ${base64('Username:')}`, `334 ${base64('Password:')}`, '235 ok']
const plain = `AUTH PLAIN ${base64('\0user\0password')}`

describe('the first usable mechanism', () => {
  test.each([
    ['PLAIN LOGIN CRAM-MD5', ['235 ok'], {}, [plain]],
    ['LOGIN PLAIN', prompts, {}, ['AUTH LOGIN', base64('user'), base64('password')]],
    [
      'LOGIN',
      [`334 ${base64('User Name\0')}`, `334 ${base64('Password\0')}`, '235 ok'],
      {},
      ['AUTH LOGIN', base64('user'), base64('password')],
    ],
    ['CRAM-MD5 PLAIN', [`334 ${base64('<1@x>')}`, '235 ok'], {}, ['AUTH CRAM-MD5', base64(`user ${digest}`)]],
    ['CRAM-MD5 XOAUTH2 PLAIN', ['235 ok'], { secret: { text: '' } }, [plain]],
    ['CRAM-MD5 PLAIN', ['235 ok'], { secret: { error: 'no file' } }, [plain]],
    ['PLAIN', ['235 ok'], { identity: 'boss' }, [`AUTH PLAIN ${base64('boss\0user\0password')}`]],
  ])('of %s', async (offered, replies, credentials, sent) => {
    expect(await authenticateWith(offered, replies, { credentials })).toEqual({ sent, error: undefined })
  })

  test('there is none', async () => {
    const credentials = { password: { text: '' }, secret: { text: '' } }
    expect(await authenticateWith('XOAUTH2 PLAIN CRAM-MD5', [], { credentials })).toEqual({
      sent: [],
      error:
        'no usable authentication mechanism: XOAUTH2: auth_xoauth2 is not set; PLAIN: auth_password is not set; ' +
        'CRAM-MD5: auth_secret is not set',
    })
  })

  test('a file that cannot be read is the whole error', async () => {
    const credentials = { password: { error: 'read auth_password_file: ENOENT' } }
    const { error } = await authenticateWith('LOGIN PLAIN', [], { credentials })
    expect(error).toMatch(/^read auth_password_file: ENOENT; check the path/)
  })
})

describe('PLAIN over an unencrypted connection', () => {
  test.each([
    ['mail', false],
    ['127.0.0.2', false],
    ['localhost', true],
    ['127.0.0.1', true],
    ['::1', true],
  ])('to %s: allowed %s', async (host, allowed) => {
    const { sent, error } = await authenticateWith('PLAIN', ['235 ok'], {
      server: { host, isEncrypted: false, offersStartTls: true },
    })
    expect(sent).toEqual(allowed ? [plain] : [])
    expect(error).toBe(
      allowed
        ? undefined
        : 'AUTH PLAIN would reveal the password: the connection is not encrypted; set require_tls to true',
    )
  })
})

describe('an initial response', () => {
  const xoauth2 = (token: string) => base64(`user=user\x01auth=Bearer ${token}\x01\x01`)
  const fits = 't'.repeat(348)
  const long = 't'.repeat(349)
  test.each([
    ['that fits is on the line of AUTH', { token: fits }, ['235 ok'], [`AUTH XOAUTH2 ${xoauth2(fits)}`]],
    [
      'that makes the line longer than 512 bytes follows the empty challenge',
      { token: long },
      ['334 ', '235 ok'],
      ['AUTH XOAUTH2', xoauth2(long)],
    ],
    [
      'of PLAIN that is too long for the line follows the empty challenge',
      { password: { text: long + long } },
      ['334', '235 ok'],
      ['AUTH PLAIN', base64(`\0user\0${long}${long}`)],
    ],
  ])('%s', async (_, credentials, replies, sent) => {
    expect(await authenticateWith('XOAUTH2 PLAIN', replies, { credentials })).toEqual({ sent, error: undefined })
  })

  test.each([fits, long])('is refused with the reason that the server gives in a challenge (%#)', async (token) => {
    const replies = [
      ...(token === long ? ['334 '] : []),
      `334 ${base64(`{"scope":"mail","got":"${token}"}`)}`,
      '535 no',
    ]
    const { error } = await authenticateWith('XOAUTH2', replies, { credentials: { token } })
    expect(error).toMatch('AUTH XOAUTH2 was refused: 535 no ({"scope":"mail","got":"<redacted>"}); check auth_username')
  })
})

describe('a refusal, or an unexpected challenge', () => {
  const mend = '; check auth_username and auth_password, or set auth_xoauth2 if the provider takes no passwords'
  test.each([
    ['PLAIN', ['535 no'], `AUTH PLAIN was refused: 535 no${mend}`],
    [
      'PLAIN',
      [`535 ${base64('\0user\0password')} (password)`],
      `AUTH PLAIN was refused: 535 <redacted> (<redacted>)${mend}`,
    ],
    ['LOGIN', [...prompts.slice(0, 2), '535 no'], `AUTH LOGIN was refused: 535 no${mend}`],
    [
      'LOGIN',
      [`334 ${base64('PIN')}`, '501 ok'],
      'AUTH LOGIN: unexpected challenge "PIN"; enable another mechanism on the server',
    ],
    ['PLAIN', ['334 ', '501 ok'], 'AUTH PLAIN: unexpected challenge ""; enable another mechanism on the server'],
  ])('%s', async (offered, replies, error) => {
    expect((await authenticateWith(offered, replies)).error).toBe(error)
  })
})

test('a password from a file in Windows-1252 keeps its bytes, and is hidden if the server repeats it', async () => {
  const line = `AUTH PLAIN ${btoa('\0user\0grüner-tee')}`
  const credentials = { password: { text: 'gr\udcfcner-tee' } }
  const { sent, error } = await authenticateWith('PLAIN', [`535 gr\ufffdner-tee in ${line}`], { credentials })
  expect(sent).toEqual([line])
  expect(error).toContain('535 <redacted> in AUTH PLAIN <redacted>;')
})
