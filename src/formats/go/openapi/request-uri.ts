// Checks the `uri` format of Alertmanager's API, which a `generatorURL` must have. It runs for posted alerts, so it
// decodes nothing. Unlike in ../url.ts, `#` is an ordinary character, and `//a` is a path.

import { brokenEscape, invalidInUser } from '../url.ts'

/** What Prometheus sends, such as `http://prometheus:9090/graph?g0.expr=up`. One pattern is enough to accept it. */
const plainHttpUrl = /^https?:\/\/[\w.-]+(?::\d+)?(?:\/[\w./-]*)?(?:\?[ -~]*)?$/
const withoutControls = /^[ -~\x80-\uffff]*$/
/** Captures the user and the host, and ends before the query. In `urn:a`, it ends after the scheme. */
const checkedPart = /^(?:[a-z][a-z\d+.-]*:(?:\/\/(?:([^/?]*)@)?([^/?]*))?|(?=\/))(?:\/[^?]*)?/i
/** Any text in brackets, with escapes only in the zone, and an optional port. */
const bracketedHost = /^\[[^%\]]*(?:%25[^\]]*)?\](?::\d*)?$/
/** A stray bracket at the start, a forbidden character, an escape of ASCII, or a port that is not a number. */
const flawedHostName = /^\[|[ #\\^`{|}]|%[0-7]|:\d*[^\d:][^:]*$/

/** Returns true for an absolute URL, for a path that begins with `/`, and for `*`. */
export function isRequestUri(text: string): boolean {
  if (plainHttpUrl.test(text)) return true
  const match = checkedPart.exec(text)
  if (match === null) return text === '*'
  const [part, user = '', host = ''] = match
  const hasValidHost = !flawedHostName.test(host) || bracketedHost.test(host)
  return hasValidHost && !invalidInUser.test(user) && !brokenEscape.test(part) && withoutControls.test(text)
}
