// Finds texts that say something about one alert, and nothing about two. A common label or annotation is empty as soon
// as two alerts differ in it.

import type { Struct } from '../../../formats/go/value/value.ts'
import type { Finding } from '../../../platform/schema/diagnostics.ts'
import { templateDataFromJson } from '../../../platform/template/data-from-json.ts'
import { type NameRead, namesRead } from '../../../platform/template/names-read.ts'
import { TemplateError } from '../../../platform/template/template-error.ts'
import { walkRoutes } from '../../routing/route.ts'
import type { CheckedConfig } from './config-check.ts'
import { templateOwners } from './template-owners.ts'

/** The labels in which the alerts of one rule usually differ. */
const varyingLabels: readonly string[] = [
  'instance',
  'pod',
  'node',
  'host',
  'hostname',
  'container',
  'device',
  'mountpoint',
]

/** Links are mostly the same for all alerts of a rule. */
const constantAnnotations = /url|link|runbook|playbook|dashboard|^tocsin_/i

/** Stands for the text of an annotation. It has no letters, which a template could change. */
const sentence = '271828'

/** Its findings are hints: rules with a fixed summary never show the mistake. */
export function* checkCommonValues({ decoded, context, config, now }: CheckedConfig): Generator<Finding> {
  const owners = templateOwners(decoded.receivers, context)
  const routesByReceiver = Map.groupBy(walkRoutes(config.route), ({ receiver }): string | undefined => receiver)
  for (const node of context.templates) {
    const read = namesRead(node.text, config.templateSet)
    const own = routesByReceiver.get(owners.get(node)?.name) ?? [config.route]
    const routes = own.filter(({ groupByAll }) => !groupByAll)
    const varies = ({ field, name }: NameRead): boolean =>
      field.endsWith('Annotations')
        ? !constantAnnotations.test(name)
        : varyingLabels.includes(name) && routes.some(({ groupBy }) => !groupBy.includes(name))
    const common = read.filter((each) => each.field.startsWith('Common') && varies(each))
    const cause = common.find(({ field }) => field === 'CommonAnnotations') ?? common[0]
    if (cause === undefined || routes.length === 0) continue
    try {
      const [one = '', two = ''] = [1, 2].map((count) =>
        config.templateSet.renderText(node.text, groupOf(count, read, varies), now).trim(),
      )
      const isEmpty = one !== '' && two === ''
      if (!isEmpty && (two.includes(sentence) || !one.includes(sentence))) continue
      yield {
        range: context.diagnostics.find(`${cause.field}.${cause.name}`, node) ?? node.range,
        message: `this text ${isEmpty ? 'is empty' : 'loses its only sentence'} when two alerts in a group differ in ${cause.name}`,
        hint: `Read it from each alert, with {{ range .Alerts }}, or use {{ template "tocsin.text" . }} or "tocsin.title". tocsin receiver preview shows the message.`,
      }
    } catch (error) {
      // checkTemplates reports a template that fails.
      if (!(error instanceof TemplateError)) throw error
    }
  }
}

/** Returns the data of a group whose alerts have everything that a template reads. */
function groupOf(count: number, read: readonly NameRead[], varies: (name: NameRead) => boolean): Struct {
  const all = [...read, { field: 'Labels', name: 'alertname' }, { field: 'Annotations', name: 'summary' }]
  const valuesOf = (kind: 'Labels' | 'Annotations', number: number | undefined): object => {
    const names = all.filter((each) => each.field.endsWith(kind) && (number !== undefined || !varies(each)))
    return Object.fromEntries(
      names.map((each) => [each.name, varies(each) ? `${kind === 'Labels' ? 'x' : sentence}${number}` : 'x']),
    )
  }
  const alerts = Array.from({ length: count }, (_, number) => ({
    status: 'firing',
    labels: valuesOf('Labels', number),
    annotations: valuesOf('Annotations', number),
  }))
  const only = count === 1 ? 0 : undefined
  const shared = {
    groupLabels: valuesOf('Labels', undefined),
    commonLabels: valuesOf('Labels', only),
    commonAnnotations: valuesOf('Annotations', only),
  }
  return templateDataFromJson(JSON.stringify({ status: 'firing', alerts, ...shared }))
}
