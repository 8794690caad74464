// npm run mailbox: a mail server on loopback that accepts every mail, and a page that shows the mails. It has the ports
// of Mailpit.

import { mailServer } from '../../test/support/servers/mail-server.ts'
import { recordingServer } from '../../test/support/servers/recording-server.ts'
import { mailboxPage } from './mailbox-page.ts'

const { SMTP_PORT = '1025', PORT = '8025' } = process.env
const smtp = await mailServer(Number(SMTP_PORT))
const page = await recordingServer(mailboxPage(smtp.mails), { port: Number(PORT) })
console.log(`Send email to ${smtp.smarthost}, and read it at ${page.url}`)
