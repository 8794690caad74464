// The JSON of /api/tocsin/v1/simulation, and of `tocsin simulate --output=json`.

import * as v from 'valibot'
import { WireRoutes } from '../../api/tocsin/schema.ts'
import * as w from '../../api/wire.ts'

export const WireEditableConfig = w.component('EditableConfig', 'The configuration in force, as a starting point for a new one.', {
  text: w.about(w.text, 'Without comments, and with `<secret>` in place of each secret.'),
})
export type WireEditableConfig = w.Json<typeof WireEditableConfig>

export const WireConfigProblem = w.component('ConfigProblem', undefined, {
  severity: v.picklist(['error', 'warning']),
  line: w.about(w.number, 'Lines and columns count from 1.'),
  column: w.number,
  width: w.about(w.number, 'How many characters the problem concerns.'),
  message: w.text,
  hint: w.text,
})
export type WireConfigProblem = w.Json<typeof WireConfigProblem>

export const WireConfigCheck = w.component('ConfigCheck', 'What is wrong with a configuration, and its routes.', {
  problems: w.list(WireConfigProblem),
  routes: w.optional(WireRoutes, 'Absent if there are errors.'),
})
export type WireConfigCheck = w.Json<typeof WireConfigCheck>

/** What a simulation is compared with: the notifications that were sent, or a replay of the running configuration. */
export const baselines = ['sent', 'running'] as const
export type Baseline = (typeof baselines)[number]

export const WireSimulationProgress = w.component('SimulationProgress', undefined, {
  phase: v.picklist(['reading', 'simulating']),
  entries: w.about(w.number, 'How many entries of the history have been read.'),
  fraction: w.about(w.number, 'How much of the time has been simulated, from 0 to 1.'),
})
export type WireSimulationProgress = w.Json<typeof WireSimulationProgress>

export const WireNotificationCounts = w.component(
  'NotificationCounts',
  'Numbers of notifications. Two notifications are the same if they have the same integration and the same firing alerts.',
  {
    sent: w.number,
    simulated: w.number,
    removed: w.about(w.number, 'Were sent, and would not have been.'),
    added: w.about(w.number, 'Would have been sent, and were not.'),
    moved: w.about(w.number, 'Would have been sent at another time.'),
  },
)
export type WireNotificationCounts = w.Json<typeof WireNotificationCounts>

export const WireReceiverCounts = w.component('ReceiverCounts', undefined, { ...WireNotificationCounts.entries, receiver: w.text })
export type WireReceiverCounts = w.Json<typeof WireReceiverCounts>

export const WireHourCounts = w.component('HourCounts', undefined, { ...WireNotificationCounts.entries, at: w.time })
export type WireHourCounts = w.Json<typeof WireHourCounts>

export const WireAffectedAlert = w.component('AffectedAlert', undefined, {
  labels: w.map(w.text),
  at: w.about(w.time, 'The time of the first notification.'),
  receivers: w.list(w.text),
  insteadOf: w.optional(w.list(w.text), 'In `rerouted`: the receivers that were notified. `receivers` has those that would have been.'),
})
export type WireAffectedAlert = w.Json<typeof WireAffectedAlert>

export const WireAffectedAlerts = w.component('AffectedAlerts', undefined, {
  count: w.number,
  alerts: w.about(w.list(WireAffectedAlert), 'The first hundred.'),
})
export type WireAffectedAlerts = w.Json<typeof WireAffectedAlerts>

export const WireUnrouted = w.component(
  'Unrouted',
  'Alerts that no route has taken, and that reached no one because the root route has no integrations. Heartbeats and severities below warning are left out.',
  {
    count: w.about(w.number, 'The number of alerts.'),
    groups: w.about(
      w.list(
        w.object({
          alertname: w.text,
          labels: w.about(w.map(w.text), 'Those that the routes look at which did not take them. A label that the alerts lack is empty.'),
          count: w.number,
          firings: w.about(w.number, 'How many times they fired.'),
          lastAt: w.about(w.time, 'When the last of them began to fire.'),
        }),
      ),
      'The first hundred, beginning with the most severe.',
    ),
  },
)
export type WireUnrouted = w.Json<typeof WireUnrouted>

export const WireComposeFailure = w.component('ComposeFailure', undefined, {
  receiver: w.text,
  integration: w.text,
  error: w.about(w.text, 'The first error.'),
  count: w.number,
})
export type WireComposeFailure = w.Json<typeof WireComposeFailure>

export const WireReceiverChanges = w.component(
  'ReceiverChanges',
  'How the receivers differ from those of the same names in the running configuration. Secrets and template files are not compared.',
  {
    changed: w.about(w.list(w.text), 'The receivers with other settings, including those that they inherit from `global`.'),
    withSecrets: w.about(w.list(w.text), 'The receivers for which the configuration has secrets, such as a URL, in place of `<secret>`. These may have changed.'),
  },
)
export type WireReceiverChanges = w.Json<typeof WireReceiverChanges>

export const caveatNames = ['config changed', 'receivers failed', 'cluster', 'older alerts', 'overrides', 'escalate now'] as const

export const WireSimulation = w.component(
  'Simulation',
  'How what a configuration would have sent differs from what was sent. With `compare_with=running`, "sent" means: by a replay of the running configuration.',
  {
    from: w.text,
    to: w.text,
    stopped: w.optional(
      v.picklist(['flood', 'running floods', 'timeout']),
      'Why the simulation has ended early, at `to`: it caused too many notifications, only the running configuration did (with `compare_with=running`), or it took too long. Absent if it is complete.',
    ),
    events: w.about(w.number, 'How many times an alert fired or ended, or a silence changed.'),
    total: WireNotificationCounts,
    receivers: w.list(WireReceiverCounts),
    hours: w.about(w.list(WireHourCounts), 'The hours with notifications, in order. They begin when they do in UTC.'),
    unrouted: w.optional(WireUnrouted, 'Those of `noLongerNotified` that no route would have taken. Absent if there are none.'),
    noLongerNotified: w.about(WireAffectedAlerts, 'Alerts of which a receiver was notified, and no receiver would have been.'),
    newlyNotified: w.about(WireAffectedAlerts, 'Alerts of which no receiver was notified, and one would have been.'),
    rerouted: w.about(WireAffectedAlerts, 'Alerts of which other receivers would have been notified than were.'),
    escalations: w.about(w.list(w.object({ receiver: w.text, count: w.number })), 'How often alerts of a group would have been escalated, for each receiver of a step.'),
    failures: w.about(
      w.list(WireComposeFailure),
      'The integrations whose messages cannot be composed, mostly because of a template. With `compare_with=running`, only new errors.',
    ),
    settings: w.optional(WireReceiverChanges, 'Absent if the running configuration is not known, as with `--history.file`.'),
    caveats: w.about(w.list(v.picklist(caveatNames)), 'What may cause differences that the configuration does not cause. Empty with `compare_with=running`.'),
  },
)
export type WireSimulation = w.Json<typeof WireSimulation>

export const WireSimulationMessage = w.named(
  'SimulationMessage',
  'A line in the response of a simulation. The last one has the result, or an error.',
  v.union([w.object({ progress: WireSimulationProgress }), w.object({ result: WireSimulation }), w.object({ error: w.text })]),
)
export type WireSimulationMessage = w.Json<typeof WireSimulationMessage>
