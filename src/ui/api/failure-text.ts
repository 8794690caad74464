// Explains to the user why a change failed, and what to do about it.

import { t } from '@lingui/core/macro'
import { errorMessage } from '../../model/error-message.ts'
import { policyRefusal } from '../../model/policy-override.ts'
import { ApiError } from './client.ts'

/**
 * Returns one or two sentences about one failed request. They do not say that nothing was changed, because other
 * requests may have succeeded, and the server may have stored the change before the connection was lost.
 */
export function failureText(error: unknown): string {
  if (!(error instanceof ApiError)) return t`Internal error in the web UI: ${errorMessage(error)}`
  switch (error.kind) {
    case 'unreachable':
      return t`The connection to the server failed. Check whether the change was saved before you try again.`
    case 'signed out':
      return t`Your session has expired. Open a new tab to sign in, then try again here.`
    case 'refused':
      return refusalText(error)
    default:
      return error.kind satisfies never
  }
}

/** Whether the silence policy has refused a silence. */
export function breaksPolicy(error: unknown): boolean {
  return error instanceof ApiError && error.message.startsWith(policyRefusal)
}

function refusalText(error: ApiError): string {
  const { status, message } = error
  if (breaksPolicy(error)) {
    // The second line says how clients of the API override the policy.
    const rules = message.slice(policyRefusal.length).replace(/\n.*/s, '')
    return t`The silence policy does not allow this: ${rules}.`
  }
  // These are Tocsin's own refusals. That of a proxy may be a whole HTML page.
  const reason = /^(?:Forbidden: |(?=you may only))(.+)/.exec(message)?.[1]
  if (status === 403 && reason !== undefined) return t`Permission denied: ${reason}.`
  if (status === 403) return t`Permission denied by the server or the proxy in front of it.`
  if (message === 'schedule not found') return t`This schedule no longer exists.`
  if (status === 404) return t`This silence no longer exists: its retention time has passed. Create a new one.`
  if (status === 429) return t`The server is overloaded. Try again in a moment.`
  if (status >= 500)
    return t`The server could not store the change: ${message.replace(/\.?$/, '.')} The Status page may have details.`
  return t`The server rejected the change: ${message}`
}
