// Finds services and logins that their vendors have retired, or will retire.

import type { EmailConfig } from '../../../integrations/email/schema.ts'
import type { Finding } from '../../../platform/schema/diagnostics.ts'
import { camelCase } from '../../../platform/schema/fields/object.ts'
import { Secret } from '../../../platform/schema/secret.ts'
import { sectionOf } from '../schema/receiver-schema.ts'
import type { CheckedConfig } from './config-check.ts'

const retired: readonly (Omit<Finding, 'range'> & { readonly hosts: RegExp })[] = [
  {
    // https://devblogs.microsoft.com/microsoft365dev/retirement-of-office-365-connectors-within-microsoft-teams/
    hosts: /(?:\.webhook\.office|^outlook\.office|^outlook\.office365)\.com$/,
    message: 'Microsoft has retired Office 365 connectors in Teams',
    hint: 'Create a "When a Teams webhook request is received" workflow, and use its URL in msteamsv2_configs.',
  },
  {
    // https://learn.microsoft.com/troubleshoot/power-platform/power-automate/flow-run-issues/triggers-troubleshoot
    hosts: /\.logic\.azure\.com$/,
    message: 'Teams workflow and Power Automate URLs on logic.azure.com were retired on 2025-11-30',
    hint: 'Copy the URL from the workflow trigger again; it is now on api.powerplatform.com. An Azure Logic App needs no change.',
  },
  {
    // https://support.atlassian.com/opsgenie/docs/what-happens-when-opsgenie-is-turned-off/
    hosts: /^api(?:\.eu)?\.opsgenie\.com$/,
    message: 'Opsgenie shuts down on 2027-04-05',
    hint: 'Move to Jira Service Management. Set api_url: https://api.atlassian.com/jsm/ops/integration/ and use the key of your integration there.',
  },
]

/** Reports each service once, at its first entry. URLs in files are not read. */
export function* checkRetiredServices({ config, decoded, context }: CheckedConfig): Generator<Finding> {
  const unreported = new Set(retired)
  const written = new Map(decoded.receivers.map((receiver) => [receiver.name, receiver]))
  for (const receiver of config.receivers) {
    for (const { name, index, config: entry } of receiver.integrations) {
      for (const key of ['url', 'api_url', 'webhook_url']) {
        const value: unknown = Reflect.get(entry, camelCase(key))
        const host = /^https?:\/\/([^/:?]+)/i.exec(value instanceof Secret ? value.reveal() : String(value))?.[1] ?? ''
        const service = [...unreported].find(({ hosts }) => hosts.test(host.toLowerCase()))
        const source = written.get(receiver.name)
        if (service === undefined || source === undefined) continue
        unreported.delete(service)
        const place = sectionOf(source, `${name}_configs`)[index] as object
        yield { range: context.positionOf(place, key).range, message: service.message, hint: service.hint }
      }
    }
  }
}

/** Yields one hint if a mail logs in to Exchange Online with a password. An administrator can still allow that. */
export function* checkExchangePasswords({ config, decoded, context }: CheckedConfig): Generator<Finding> {
  const written = new Map(decoded.receivers.map((receiver) => [receiver.name, receiver]))
  for (const receiver of config.receivers) {
    for (const { name, index, config: entry } of receiver.integrations) {
      const { smarthost, authUsername, authXoauth2 } = entry as EmailConfig // The name is checked below.
      const source = written.get(receiver.name)
      if (name !== 'email' || source === undefined || authUsername === '' || authXoauth2 !== undefined) continue
      if (!/^smtp\.office365\.com\.?$/i.test(smarthost?.host ?? '')) continue
      yield {
        range: context.positionOf(sectionOf(source, 'email_configs')[index] as object, 'auth_password').range,
        message:
          'Microsoft has announced that passwords for smtp.office365.com are off by default since the end of 2026',
        hint: 'Log in with auth_xoauth2 instead, or ask your administrator whether passwords are still allowed.',
      }
      return
    }
  }
}
