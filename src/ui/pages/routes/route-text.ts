// Describes routes with the terms of the configuration. All functions are pure.

import { t } from '@lingui/core/macro'
import type { WireRoute } from '../../../api/tocsin/schema.ts'
import { rotaLabel } from '../../alerts/rota-label.ts'
import { formatDuration } from '../../components/time/format-time.ts'
import { formatList } from '../../i18n/formats.ts'

/**
 * Lists the steps of a route, as in `team-lead after 15 m`. Returns '' if it has none.
 * @param members who gets each step, which differs from its receiver if that is a rota
 */
export function stepsText({ escalate }: WireRoute, members: readonly string[] = []): string {
  return formatList(
    escalate.map(({ receiver: name, after }, index) => {
      const receiver = rotaLabel(name, members[index] === name ? undefined : members[index])
      return t`${receiver} after ${formatDuration(after)}`
    }),
  )
}

/** Describes the options in which a route differs from its parent. For the root, describes all options. */
export function ownOptions(route: WireRoute, parent: WireRoute | undefined): readonly string[] {
  const inherited = parent === undefined ? [] : [groupByText(parent), ...timingTexts(parent)]
  const options = [groupByText(route), ...timingTexts(route)].filter((text) => !inherited.includes(text))
  if (route.muteTimeIntervals.length > 0) options.push(t`muted during ${formatList(route.muteTimeIntervals)}`)
  if (route.activeTimeIntervals.length > 0)
    options.push(t`active only during ${formatList(route.activeTimeIntervals, 'disjunction')}`)
  if (route.notifyResolvedWhenMuted && parent?.notifyResolvedWhenMuted !== true)
    options.push(t`notifies of resolved alerts even when muted`)
  const steps = stepsText(route)
  if (steps !== (parent === undefined ? '' : stepsText(parent)))
    options.push(steps === '' ? t`no escalation` : t`escalates to ${steps}`)
  if (route.continue) options.push(t`continue`)
  return options
}

function groupByText({ groupByAll, groupBy }: WireRoute): string {
  if (groupByAll) return t`group by all labels`
  return groupBy.length === 0 ? t`one group` : t`group by ${groupBy.join(', ')}`
}

function timingTexts({ groupWait, groupInterval, repeatInterval }: WireRoute): readonly string[] {
  return [
    t`group wait ${formatDuration(groupWait)}`,
    t`group interval ${formatDuration(groupInterval)}`,
    t`repeat interval ${formatDuration(repeatInterval)}`,
  ]
}
