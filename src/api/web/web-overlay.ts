// The section `web` of the overlay. It says who may use the server when the file of --web.config.file is not the user's
// to write, as under the Prometheus Operator.

import { overlayFile } from '../../alerting/config/overlay/overlay-schema.ts'
import { decodeWithContext, type YamlSource } from '../../platform/schema/decode-text.ts'
import { member, optional } from '../../platform/schema/field.ts'
import { object } from '../../platform/schema/fields/object.ts'
import { opaque } from '../../platform/schema/fields/opaque.ts'
import { type AccessSettings, accessSettings } from './access-settings.ts'
import { knowsClients, sections, type WebConfig } from './web-config.ts'

const { basic_auth_users, basic_auth_excluded_paths, tocsin } = sections

/** The keys of the section. */
export const webSectionMembers = { basic_auth_users, basic_auth_excluded_paths, tocsin }

export type WebSection = Pick<WebConfig, keyof AccessSettings | 'basicAuthExcludedPaths' | 'warnings'>

/**
 * Returns undefined if the overlay has no such section. Throws a ConfigError that lists all problems.
 * @param options.base the web configuration to which it is added, if that is known
 * @param options.previous the settings that the section replaces in a running server
 */
export function parseWebSection(
  overlay: YamlSource,
  { base, previous }: { readonly base?: WebConfig; readonly previous?: AccessSettings | undefined } = {},
): WebSection | undefined {
  const section = object('web', webSectionMembers, {
    finish(value, report, context) {
      if (base !== undefined && (base.tocsin !== undefined || base.basicAuthUsers.size > 0))
        report(
          undefined,
          'the file of --web.config.file also says who may use the server',
          'Keep users and roles in one of the two.',
        )
      const verifiesCertificates = base === undefined || knowsClients(base.tlsServerConfig)
      return { ...value, ...accessSettings(value, { verifiesCertificates, previous }, context) }
    },
  })
  const others = Object.fromEntries(Object.keys(overlayFile.members).map((key) => [key, member(opaque, '')]))
  const { value, context } = decodeWithContext(
    object('the overlay', { ...others, web: member(optional(section), '') }),
    overlay,
  )
  return value.web && { ...value.web, warnings: context.diagnostics.warnings }
}
