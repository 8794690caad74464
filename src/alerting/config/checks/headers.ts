// Finds headers of mails and requests that do not have the effect that their author expects.

import { parseAddressList } from '../../../integrations/email/address.ts'
import type { EmailConfig } from '../../../integrations/email/schema.ts'
import type { Finding } from '../../../platform/schema/diagnostics.ts'
import { sectionOf } from '../schema/receiver-schema.ts'
import type { CheckedConfig } from './config-check.ts'

/** Finds addresses in Cc and Bcc that get no mail. As in Alertmanager, only `to` has recipients. */
export function* checkCopies({ decoded, context }: CheckedConfig): Generator<Finding> {
  // The key determines the type.
  const emails = decoded.receivers.flatMap((receiver) => sectionOf(receiver, 'email_configs')) as readonly EmailConfig[]
  for (const email of emails) {
    for (const name of ['Cc', 'Bcc']) {
      const copies = fixedAddresses(email.headers.get(name))
      const recipients = copies && fixedAddresses(email.to)
      if (recipients === undefined || copies?.every((address) => recipients.includes(address))) continue
      yield {
        range: context.positionOfKey(email, 'headers').range,
        message: `an address in the ${name} header receives no email, because it is not in \`to\``,
        hint:
          name === 'Cc'
            ? 'Add the address to `to`. A header only changes what the email shows.'
            : 'Add the address to `to`, and list the others in the To header. Remove Bcc, which all recipients can read.',
      }
    }
  }
}

/** Returns the addresses in lower case, or undefined if they depend on the alerts or cannot be parsed. */
function fixedAddresses(template: string | undefined): readonly string[] | undefined {
  if (template === undefined || template.includes('{{')) return undefined
  try {
    return parseAddressList(template.trim().toLowerCase())
  } catch {
    return undefined
  }
}

/** Finds templates in `http_headers`, whose values are not rendered. */
export function* checkHeaderTemplates({ config, context }: CheckedConfig): Generator<Finding> {
  for (const { config: entry } of config.receivers.flatMap(({ integrations }) => integrations)) {
    for (const [name, header] of entry.httpConfig?.httpHeaders ?? []) {
      // A part inherits headers that are written in another file.
      if (!context.hasKey(header, 'values') || !header.values.some((value) => /\{\{.*\}\}/s.test(value))) continue
      yield {
        range: context.positionOfKey(header, 'values').range,
        message: `the ${name} header is sent as written, because http_headers does not support templates`,
        hint: "Use a fixed value, or put the template in a webhook's url or body.",
      }
    }
  }
}
