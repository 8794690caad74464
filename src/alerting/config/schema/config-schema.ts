// The schema of the configuration file. Follows Config in Alertmanager's config/config.go.

import { type Infer, member, optional } from '../../../platform/schema/field.ts'
import { listOrEmpty } from '../../../platform/schema/fields/collection-fields.ts'
import { listOfEntries } from '../../../platform/schema/fields/list-of-entries.ts'
import { object } from '../../../platform/schema/fields/object.ts'
import { relativePath } from '../../../platform/schema/fields/text-fields.ts'
import { inhibitRuleConfig } from '../../inhibition/rule-schema.ts'
import { routeConfig } from '../../routing/route-schema.ts'
import { acknowledgementDefaults } from './acknowledgement-schema.ts'
import { eventRecorderConfig } from './event-recorder-schema.ts'
import { globalConfig } from './global-schema.ts'
import { heartbeatConfig, outboundHeartbeatConfig } from './heartbeat-schema.ts'
import { includes } from './include-schema.ts'
import { receiverField } from './receiver-schema.ts'
import { namedTimeIntervals } from './time-interval-schema.ts'
import { tracingConfig } from './tracing-schema.ts'
import { silenceDefaults, silenceSubscription } from './upkeep-schema.ts'

export const configFile = object('the configuration', {
  include: member(
    includes,
    'Files with additional routes, receivers, inhibition rules, time intervals and templates. If one of these files is invalid, the others still load. Only in Tocsin.',
  ),
  global: member(optional(globalConfig), 'Defaults for all receivers.'),
  route: member(
    optional(routeConfig),
    'The root route, where each alert starts. Routes decide which receiver is notified of an alert, and when. Required.',
  ),
  inhibit_rules: member(
    listOrEmpty(inhibitRuleConfig),
    'Rules that suppress notifications for some alerts (the targets) while other alerts (the sources) are firing.',
  ),
  receivers: member(
    listOrEmpty(receiverField),
    'Where notifications go. Each receiver has a name and integrations such as email or Slack.',
  ),
  templates: member(listOrEmpty(relativePath), 'Template files. Patterns such as `*.tmpl` are expanded.', {
    always: true,
  }),
  mute_time_intervals: member(listOrEmpty(namedTimeIntervals), 'Named time intervals.', {
    deprecated: 'use time_intervals',
  }),
  time_intervals: member(
    listOrEmpty(namedTimeIntervals),
    'Named periods, such as weekends. Routes refer to them in `mute_time_intervals` and `active_time_intervals`.',
  ),
  heartbeats: member(
    listOfEntries(heartbeatConfig),
    'Alerts that must arrive regularly. If one stops arriving, Tocsin fires the TocsinHeartbeatMissing alert.',
    { isExtension: true },
  ),
  outbound_heartbeat: member(
    optional(outboundHeartbeatConfig),
    'A URL that Tocsin requests regularly while it dispatches alerts, so that another service can notice when Tocsin stops.',
    { isExtension: true },
  ),
  silence_defaults: member(
    optional(silenceDefaults),
    "Default options for silences. A silence's annotations override them.",
    { isExtension: true },
  ),
  silence_events: member(listOfEntries(silenceSubscription), 'Receivers to notify of silence events.', {
    isExtension: true,
  }),
  acknowledgement_defaults: member(optional(acknowledgementDefaults), 'Default options for acknowledgements.', {
    isExtension: true,
  }),
  tracing: member(tracingConfig, 'Sends traces to an OpenTelemetry collector.'),
  event_recorder: member(
    eventRecorderConfig,
    'Writes events, such as a new alert or a notification, to files or services. Requires `--enable-feature=event-recorder`.',
  ),
})

export type ConfigFile = Infer<typeof configFile>
