// The demo's mailbox in the browser. Mailpit, which the demo with Docker has, is not an npm package.

import { escapeHtml } from '../../src/api/response/text-response.ts'
import type { ReceivedMail } from '../../test/support/servers/mail-server.ts'
import type { Responder } from '../../test/support/servers/recording-server.ts'

/** Responds with a mail at `/INDEX`, and with the list of all mails elsewhere. */
export function mailboxPage(mails: readonly ReceivedMail[]): Responder {
  return ({ url }, response) => {
    response.setHeader('content-type', 'text/html; charset=utf-8')
    response.setHeader('content-security-policy', "default-src 'none'; style-src 'unsafe-inline'")
    const mail = mails[Number.parseInt(url.slice(1), 10)]
    response.end(mail ? mail.html || `<pre>${escapeHtml(mail.text)}</pre>` : listOf(mails))
  }
}

function hintFor(mails: readonly ReceivedMail[]): string {
  if (mails.length === 0) return 'No email has arrived yet.'
  const name = 'DiskFillingUp'
  const isDemo = mails.some(({ subject }) => subject.includes(name))
  return isDemo ? `Open an email about ${name}, and click Acknowledge in it.` : 'Click a subject to open its email.'
}

function listOf(mails: readonly ReceivedMail[]): string {
  const rows = mails.map(
    ({ at, to, subject }, index) =>
      `<tr><td>${at.toLocaleTimeString()}<td>${escapeHtml(to)}<td><a href="/${index}">${escapeHtml(subject)}</a>`,
  )
  return `<!doctype html>
<html lang="en">
<meta http-equiv="refresh" content="5">
<title>Mailbox of the Tocsin demo</title>
<style>
  html { max-width: 70rem; margin: auto; font: 15px/1.4 system-ui, sans-serif; color-scheme: light dark }
  table { width: 100%; border-collapse: collapse; text-align: left }
  th, td { padding: 8px 24px 8px 0; border-bottom: 1px solid #8884 }
  td:not(:last-child) { white-space: nowrap }
</style>
<h1>Mailbox of the Tocsin demo</h1>
<p>${hintFor(mails)} This list updates itself.
<table><tr><th>Time<th>To<th>Subject${rows.reverse().join('\n')}</table>`
}
