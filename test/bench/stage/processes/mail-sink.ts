// The cheapest mail server: it accepts every mail, and reads nothing of it but the recipient.

import type { Socket } from 'node:net'

const endOfMail = '\r\n.\r\n'

/** Serves one SMTP session. Calls `onMail` with the last recipient of each mail, when the mail has arrived. */
export function serveSmtp(socket: Socket, onMail: (recipient: string) => void): void {
  let unread = ''
  let recipient = ''
  let isInMail = false
  const reply = (line: string): void => void socket.write(`${line}\r\n`)
  socket.on('error', () => {}) // a server that was killed
  socket.on('data', (data: Buffer) => {
    unread += data.toString('latin1')
    for (let end = nextEnd(); end !== -1; end = nextEnd()) {
      const line = isInMail ? '.' : unread.slice(0, end)
      unread = unread.slice(end + (isInMail ? endOfMail.length : 2))
      if (isInMail) onMail(recipient)
      isInMail = line === 'DATA'
      if (line.startsWith('RCPT')) recipient = line.slice(line.indexOf('<') + 1, line.indexOf('>'))
      if (line === 'QUIT') socket.end('221 bye\r\n')
      else if (line.startsWith('EHLO')) reply('250-sink\r\n250-PIPELINING\r\n250 8BITMIME')
      else reply(isInMail ? '354 go on' : '250 ok')
    }
  })
  reply('220 sink')

  function nextEnd(): number {
    return unread.indexOf(isInMail ? endOfMail : '\r\n')
  }
}
