// The list of all integrations. docs/CONTRIBUTING.md says how to add one.

import type { IntegrationDefinition } from './contract.ts'
import { discord } from './discord/discord.ts'
import { email } from './email/email.ts'
import { incidentio } from './incidentio/incidentio.ts'
import { jira } from './jira/jira.ts'
import { mattermost } from './mattermost/mattermost.ts'
import { msteams } from './msteams/msteams.ts'
import { msteamsv2 } from './msteamsv2/msteamsv2.ts'
import { opsgenie } from './opsgenie/opsgenie.ts'
import { pagerduty } from './pagerduty/pagerduty.ts'
import { pushover } from './pushover/pushover.ts'
import { rocketchat } from './rocketchat/rocketchat.ts'
import { slack } from './slack/slack.ts'
import { sns } from './sns/sns.ts'
import { telegram } from './telegram/telegram.ts'
import { victorops } from './victorops/victorops.ts'
import { webex } from './webex/webex.ts'
import { webhook } from './webhook/webhook.ts'
import { wechat } from './wechat/wechat.ts'

/** All integrations, in the order of Alertmanager's receiver schema. The configuration is printed in the same order. */
export const integrations: readonly IntegrationDefinition[] = [
  discord,
  email,
  incidentio,
  pagerduty,
  slack,
  webhook,
  opsgenie,
  wechat,
  pushover,
  victorops,
  sns,
  telegram,
  webex,
  msteams,
  msteamsv2,
  jira,
  rocketchat,
  mattermost,
].map(eraseType)

/** Whether the integration with this name has `keepsIncidents`. */
export function keepsIncidents(name: string): boolean {
  return integrations.some((each) => each.name === name && each.keepsIncidents)
}

/**
 * Removes the vendor's own types from a definition, so that all definitions fit into one list. This is safe because
 * each entry is only passed to the definition that has decoded it.
 */
function eraseType(definition: Pick<IntegrationDefinition, 'name' | 'key' | 'globals'>): IntegrationDefinition {
  return definition as IntegrationDefinition
}
