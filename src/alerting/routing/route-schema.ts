// The schema of a route in the configuration file. It corresponds to `Route` in Alertmanager's config/config.go.

import type { ConfigOrigin } from '../../model/config-origin.ts'
import type { EscalationStep } from '../../model/escalation.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import type { Matcher } from '../../model/matchers/matcher.ts'
import type { Duration } from '../../model/time/instant.ts'
import type { DecodeContext } from '../../platform/schema/decode-context.ts'
import { type Field, lazy, member, optional } from '../../platform/schema/field.ts'
import { listOrEmpty, mapOf } from '../../platform/schema/fields/collection-fields.ts'
import {
  allMatchers,
  checkLabelName,
  labelNamesExcept,
  matchers,
  matchMap,
  matchRegexpMap,
} from '../../platform/schema/fields/label-fields.ts'
import { boolean } from '../../platform/schema/fields/number-fields.ts'
import { type Decoded, object, type ReportIssueIn } from '../../platform/schema/fields/object.ts'
import { withTemplates } from '../../platform/schema/fields/template-fields.ts'
import { duration, text } from '../../platform/schema/fields/text-fields.ts'
import { checkSteps, escalationSteps } from './escalation-schema.ts'

/** The entry of `group_by` that stands for all labels. */
const allLabels = '...'

const deprecatedMatch = 'use matchers'

// The type of `routes` is derived from the other members, so the others are defined first. They are in two objects,
// because `routes` is printed between them.
const membersBeforeRoutes = {
  receiver: member(text, 'The receiver to notify. Inherited. The root route must have one.'),
  group_by: member(
    labelNamesExcept(allLabels),
    `Alerts with the same values for these labels are grouped into one notification; ['${allLabels}'] means all labels. Inherited.`,
  ),
  match: member(matchMap, 'Label values that an alert must have.', { deprecated: deprecatedMatch }),
  match_re: member(matchRegexpMap, 'Labels, and regular expressions that must match their whole values.', {
    deprecated: deprecatedMatch,
  }),
  matchers: member(
    matchers,
    'Matchers for alerts, all of which must match. The root route matches every alert and must have none.',
  ),
  mute_time_intervals: member(
    listOrEmpty(text),
    'Names of time intervals during which the route does not notify. Not allowed in the root route, and not inherited.',
  ),
  active_time_intervals: member(
    listOrEmpty(text),
    'Names of time intervals outside of which the route does not notify. Not allowed in the root route, and not inherited.',
  ),
  continue: member(
    boolean,
    'Whether an alert that matches this route is also checked against later routes at the same level.',
    {
      always: true,
    },
  ),
} as const

const membersAfterRoutes = {
  group_wait: member(
    optional(duration),
    'How long a new group waits for more alerts before its first notification. Inherited. Defaults to `30s`.',
  ),
  group_interval: member(
    optional(duration),
    'How long a group waits between notifications about changes. Must not be 0. Inherited. Defaults to `5m`.',
  ),
  repeat_interval: member(
    optional(duration),
    'How long to wait before sending a reminder if nothing has changed. Must not be 0. Inherited. Defaults to `4h`.',
  ),
  notify_resolved_when_muted: member(
    optional(boolean),
    'Whether to report that a silenced, inhibited or muted alert has resolved, if the receiver was notified of it. By default, that happens once no alert of the group fires, and in a mute time only at services that keep incidents, such as PagerDuty. `true` also reports it while other alerts fire, and to chats in a mute time. `false` never reports it, like Alertmanager. Inherited.',
    { isExtension: true },
  ),
  escalate: member(
    escalationSteps,
    'Additional receivers to notify if no one acknowledges an alert in time. Inherited; `[]` turns it off.',
    { isExtension: true },
  ),
  labels: member(
    withTemplates(mapOf(text, { key: checkLabelName })),
    "Route labels, for use in notifications. Added to the parent route's labels.",
  ),
} as const

const noRoutes: readonly RouteConfig[] = []

/** The keys of a route. */
export const routeMembers = {
  ...membersBeforeRoutes,
  routes: member(
    listOrEmpty(lazy((): Field<RouteConfig> => routeConfig, undefined as unknown as RouteConfig)),
    'Child routes. An alert goes to the first one that matches, or to this route if none does.',
  ),
  ...membersAfterRoutes,
}

type WrittenRoute = Decoded<typeof membersBeforeRoutes> &
  Decoded<typeof membersAfterRoutes> & { readonly routes: readonly RouteConfig[] }

/** A route with valid values. If a value is undefined or the receiver is '', the route inherits it from its parent. */
export interface RouteConfig {
  readonly receiver: string
  /** Undefined if `group_by` is absent or `...`. */
  readonly groupBy: readonly string[] | undefined
  readonly groupByAll: boolean
  /** The matchers of `match`, `match_re` and `matchers` together. */
  readonly matchers: readonly Matcher[]
  readonly muteTimeIntervals: readonly string[]
  readonly activeTimeIntervals: readonly string[]
  readonly continue: boolean
  readonly routes: readonly RouteConfig[]
  readonly groupWait: Duration | undefined
  readonly groupInterval: Duration | undefined
  readonly repeatInterval: Duration | undefined
  readonly notifyResolvedWhenMuted: boolean | undefined
  readonly escalate: readonly EscalationStep[] | undefined
  readonly labels: LabelSet
  /** The values as written in the file. The configuration is printed from them. */
  readonly written: WrittenRoute
  /** Absent in the main file. */
  readonly origin?: ConfigOrigin
}

export const routeConfig: Field<RouteConfig> = object<typeof routeMembers, RouteConfig>('a route', routeMembers, {
  finish,
  restore: (value) => value.written,
})

function finish(
  written: WrittenRoute,
  report: ReportIssueIn<typeof routeMembers>,
  context: DecodeContext,
): RouteConfig {
  checkSteps(written.escalate ?? [], context)
  if (written.groupBy !== undefined) checkGroupBy(written.groupBy, report)
  if (written.groupInterval === 0)
    report('group_interval', 'group_interval cannot be zero', 'Write how long a group waits, such as 5m.')
  if (written.repeatInterval === 0)
    report(
      'repeat_interval',
      'repeat_interval cannot be zero',
      'Write after how long to repeat, such as 4h. To be notified only once, write 1y.',
    )
  const routes = written.routes.filter((route) => route !== undefined)
  if (routes.length < written.routes.length) {
    report('routes', 'this list has an empty entry', 'Remove it, or write the route after the dash.')
  }
  const groupByAll = written.groupBy?.includes(allLabels) ?? false
  return {
    ...written,
    groupBy: groupByAll ? undefined : written.groupBy,
    groupByAll,
    matchers: allMatchers(written),
    labels: written.labels.size === 0 ? LabelSet.empty : LabelSet.fromEntries(written.labels),
    routes: routes.length === 0 ? noRoutes : routes,
    written: routes.length === written.routes.length ? written : { ...written, routes },
  }
}

function checkGroupBy(names: readonly string[], report: ReportIssueIn<typeof routeMembers>): void {
  const labels = names.filter((name) => name !== allLabels)
  if (labels.length < names.length && labels.length > 0) {
    report(
      'group_by',
      `group_by cannot have both ${allLabels} and other labels`,
      `Keep ['${allLabels}'] to group by all labels, or remove it.`,
    )
  }
  const unseen = new Set(labels)
  for (const name of new Set(labels.filter((label) => !unseen.delete(label)))) {
    report('group_by', `"${name}" is in group_by twice`, 'Keep one of the two.')
  }
}
