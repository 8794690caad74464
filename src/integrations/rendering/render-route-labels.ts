// Renders the labels of a route for one group of alerts. The label values may be templates. Follows renderRouteLabels
// in Alertmanager's dispatch/dispatch.go.

import { LabelSet } from '../../model/labels/label-set.ts'
import type { Notification } from '../../model/notification.ts'
import { reportIfBug } from '../../platform/bug-reports.ts'
import type { Budget } from '../../platform/template/budget.ts'
import { templateData } from '../../platform/template/data.ts'
import type { TemplateSet } from '../../platform/template/template-set.ts'
import { payloadOf } from './payload.ts'

/** A notification whose route labels are not rendered yet. */
export type UnrenderedNotification = Pick<Notification, 'receiver' | 'groupLabels' | 'routeLabels' | 'alerts' | 'now'>

export interface RenderedRouteLabels {
  readonly labels: LabelSet
  /** Labels whose template failed. They are missing from `labels`. */
  readonly failed: readonly { readonly label: string; readonly error: string }[]
}

/** Whether any of the label values contains a template. If none does, the labels are the same in all groups. */
export function hasTemplates({ values }: LabelSet): boolean {
  return values.some((text) => text.includes('{{'))
}

export interface RouteLabelOptions {
  readonly templates: TemplateSet
  readonly externalURL: string
  /** Limits the cost of all labels together. */
  readonly budget: Budget
}

/** Renders each label separately, so that a failing template does not affect the other labels. */
export function renderRouteLabels(
  notification: UnrenderedNotification,
  { templates, externalURL, budget }: RouteLabelOptions,
): RenderedRouteLabels {
  const { routeLabels, alerts, now } = notification
  if (!hasTemplates(routeLabels)) return { labels: routeLabels, failed: [] }
  // At this point, the pipeline does not know the reason of the notification yet. payloadOf requires a reason, so this
  // is a placeholder. `unknown` replaces it below.
  const delivery = { notification: notification as Notification, alerts, reason: 'first notification' } as const
  const payload = payloadOf({ delivery, externalURL })
  const data = templateData({ ...payload, reason: 'unknown' }, { areRouteLabelsRendered: false })
  const labelOf = templates.routeLabels(data, now, budget)
  const labels: [string, string][] = []
  const failed: { label: string; error: string }[] = []
  for (const label of routeLabels.names) {
    try {
      labels.push([label, labelOf(label)])
    } catch (error) {
      failed.push({ label, error: reportIfBug(error, 'delivery') })
    }
  }
  return { labels: LabelSet.fromEntries(labels), failed }
}
