// The small pages around a login. They need no other file, because the files of the web page require a session.

import { hash } from 'node:crypto'
import { escapeHtml, type TextResponse } from '../response/text-response.ts'

const style =
  ':root{color-scheme:light dark;font:1rem/1.5 system-ui,sans-serif}main{max-width:32rem;margin:20vh auto;padding:1rem}h1{font-size:1.5rem}'

/** Only a script can read the fragment, which has the route that a link in a notification leads to. */
const redirectScript = "location.replace(document.links[0].href+'?return='+encodeURIComponent(location.hash))"

/** What a page says. All of it is shown as text. */
export interface LoginMessage {
  readonly status: number
  readonly title: string
  readonly text: string
}

/** A page with a message and a link to the login. */
export function loginPage(externalURL: string, { status, title, text }: LoginMessage): TextResponse {
  const allow = (source: string): string => `'sha256-${hash('sha256', source, 'base64')}'`
  return {
    status,
    headers: {
      'content-type': 'text/html; charset=utf-8',
      'cache-control': 'no-store',
      'content-security-policy': `default-src 'none'; style-src ${allow(style)}; script-src ${allow(redirectScript)}; frame-ancestors 'none'`,
      'referrer-policy': 'no-referrer',
      'x-content-type-options': 'nosniff',
    },
    body: `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeHtml(title)} · Tocsin</title>
<style>${style}</style>
<main>
<h1>${escapeHtml(title)}</h1>
<p>${escapeHtml(text)}</p>
<p><a href="${escapeHtml(externalURL)}/-/login">Sign in to Tocsin</a></p>
</main>
`,
  }
}

/** The response to a browser that opens the web page without a session. It goes on to the login by itself. */
export function loginRedirectPage(externalURL: string): TextResponse {
  const page = loginPage(externalURL, { status: 401, title: 'Sign in', text: 'This page requires a login.' })
  return { ...page, body: `${page.body}<script>${redirectScript}</script>\n` }
}
