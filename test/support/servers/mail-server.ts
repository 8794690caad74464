// A mail server on loopback that accepts every mail, and decodes it as a mail program does.

import type { AddressInfo } from 'node:net'
import PostalMime from 'postal-mime'
import { SMTPServer } from 'smtp-server'

export interface ReceivedMail {
  readonly at: Date
  readonly to: string
  readonly subject: string
  readonly html: string
  readonly text: string
  /** `user:password`, if the client has logged in. Any login is accepted. */
  readonly login: string | undefined
}

export interface MailServer extends AsyncDisposable {
  /** The value for `smtp_smarthost`. The server has no TLS. */
  readonly smarthost: string
  /** The mails so far, oldest first. */
  readonly mails: readonly ReceivedMail[]
}

/** @param wanted the port, or 0 for a free one */
export async function mailServer(wanted = 0): Promise<MailServer> {
  const mails: ReceivedMail[] = []
  const smtp = new SMTPServer({
    authOptional: true,
    allowInsecureAuth: true,
    onAuth: ({ username, password }, _, done) => done(null, { user: `${username}:${password}` }),
    disabledCommands: ['STARTTLS'],
    disableReverseLookup: true,
    closeTimeout: 100,
    async onData(stream, { envelope, user: login }, done) {
      const { subject = '', html = '', text = '' } = await PostalMime.parse(Buffer.concat(await stream.toArray()))
      mails.push({
        at: new Date(),
        to: envelope.rcptTo.map(({ address }) => address).join(', '),
        subject,
        html,
        text,
        login,
      })
      done()
    },
  })
  // A client that is killed resets its connection, which is reported as an error. Once the server listens, `reject`
  // ignores that.
  await new Promise<void>((resolve, reject) => smtp.on('error', reject).listen(wanted, '127.0.0.1', resolve))
  const { port } = smtp.server.address() as AddressInfo // a string only for Unix sockets
  return {
    smarthost: `127.0.0.1:${port}`,
    mails,
    [Symbol.asyncDispose]: () => new Promise<void>((resolve) => smtp.close(resolve)),
  }
}
