// The schema of the configuration file. Follows Config in Alertmanager's config/config.go.

import { type Infer, member, optional } from '../../../platform/schema/field.ts'
import { listOrEmpty } from '../../../platform/schema/fields/collection-fields.ts'
import { listOfEntries } from '../../../platform/schema/fields/list-of-entries.ts'
import { object } from '../../../platform/schema/fields/object.ts'
import { relativePath } from '../../../platform/schema/fields/text-fields.ts'
import { inhibitRuleConfig } from '../../inhibition/rule-schema.ts'
import { routeConfig } from '../../routing/route-schema.ts'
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
    'Files with further routes, receivers, inhibition rules, time intervals and templates. An invalid file is refused alone. Alertmanager does not have this option.',
  ),
  global: member(optional(globalConfig), 'Defaults for all receivers.'),
  route: member(optional(routeConfig), 'Root of the route tree.'),
  inhibit_rules: member(listOrEmpty(inhibitRuleConfig), 'Rules that mute alerts while other alerts are firing.'),
  receivers: member(listOrEmpty(receiverField), 'Receivers of notifications.'),
  templates: member(listOrEmpty(relativePath), 'Template files. Patterns such as `*.tmpl` are expanded.', {
    always: true,
  }),
  mute_time_intervals: member(listOrEmpty(namedTimeIntervals), 'Named time intervals.', {
    deprecated: 'use time_intervals',
  }),
  time_intervals: member(listOrEmpty(namedTimeIntervals), 'Named time intervals, to which routes refer.'),
  heartbeats: member(
    listOfEntries(heartbeatConfig),
    'Alerts that must arrive regularly. Tocsin fires an alert while one does not. Alertmanager does not have this section.',
    { isExtension: true },
  ),
  outbound_heartbeat: member(
    optional(outboundHeartbeatConfig),
    'A URL that Tocsin requests regularly while it dispatches alerts. Alertmanager does not have this section.',
    { isExtension: true },
  ),
  silence_defaults: member(
    optional(silenceDefaults),
    'Options of the silences that do not set them by annotations. Only in Tocsin.',
    { isExtension: true },
  ),
  silence_events: member(
    listOfEntries(silenceSubscription),
    'Receivers that are notified of what happens to silences. Only in Tocsin.',
    { isExtension: true },
  ),
  tracing: member(tracingConfig, 'Export of traces.'),
  event_recorder: member(eventRecorderConfig, 'Recording of events, which needs --enable-feature=event-recorder.'),
})

export type ConfigFile = Infer<typeof configFile>
