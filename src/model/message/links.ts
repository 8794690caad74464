// The links of a message. The functions are pure.

import { quoteMeta } from '../../formats/go/text/quote-meta.ts'
import type { Alert } from '../alert.ts'
import { byImportance, compareLabels } from '../labels/distinguishing-labels.ts'
import { isExporterLabel } from '../labels/label-ranks.ts'
import { alertNameLabel, commonTo, LabelSet } from '../labels/label-set.ts'

/** Its text is Tocsin's own, and its URL has no blanks, quotes or angle brackets. */
export interface Link {
  readonly text: 'Acknowledge' | 'Silence' | 'Silence all' | 'Runbook' | 'Dashboard' | 'Source' | 'All alerts' | 'Open'
  readonly url: string
}

/** The usual names of annotations and labels with links, such as `runbook_url` or `grafanaURL`. */
const usualNames = {
  Runbook: /^(?:runbook|playbook|docs?|documentation|wiki)_?(?:url|link)?$/i,
  Dashboard: /^(?:(?:grafana_?)?dashboard|grafana|panel|graph)_?(?:url|link)?$/i,
} as const

/** Browsers and proxies may refuse a longer one. */
const maxUrlLength = 8000

/** With more, the link would take the room of the alerts, and the problem is not that of single instances. */
const maxSilencedValues = 10

/** How many characters a link has for labels that differ, but are not needed to tell its alerts apart. */
const maxFurtherLength = 200

/** Returns a link, or none unless the URL is one of the web. */
export function linkTo(text: Link['text'], url = ''): readonly Link[] {
  if (!isWebUrl(url)) return []
  return [{ text, url: url.trim().replace(/[\s"<>`\p{Cc}\p{Cf}]+/gu, percentEncoded) }]
}

/** Returns the links to an alert's runbook, dashboard and source, as far as it has them. */
export function linksOf({
  annotations,
  labels,
  generatorURL,
}: Pick<Alert, 'annotations' | 'labels' | 'generatorURL'>): readonly Link[] {
  const find = (text: keyof typeof usualNames): readonly Link[] => {
    const set = [annotations, labels].find((each) => linkName(text, each) !== undefined)
    return set ? linkTo(text, set.get(linkName(text, set) ?? '')) : []
  }
  return [...find('Runbook'), ...find('Dashboard'), ...linkTo('Source', generatorURL)]
}

/**
 * Whether a link of `linksOf` says all that this annotation says. A blank in the query is part of the URL. Another may
 * begin a remark.
 */
export function isLinkAnnotation(name: string, annotations: LabelSet): boolean {
  const isLinked = (text: keyof typeof usualNames): boolean =>
    usualNames[text].test(name) && linkName(text, annotations) === name
  return (isLinked('Runbook') || isLinked('Dashboard')) && !/^\s*[^\s?]+\s+\S/.test(annotations.get(name))
}

/** The names are sorted, so `runbook_url` wins over `docs`. */
function linkName(text: keyof typeof usualNames, set: LabelSet): string | undefined {
  return set.names.findLast((name) => usualNames[text].test(name) && isWebUrl(set.get(name)))
}

/** Several URLs are a text. */
function isWebUrl(text: string): boolean {
  const url = text.trim()
  return url.length <= maxUrlLength && /^https?:\/\/[^\s/]+(?:\/|$)/i.test(url) && !/\n|\shttps?:/i.test(url)
}

/**
 * Returns the URL of the form for a silence of these alerts. What they share could be a whole namespace, so it also
 * lists the values in which they differ. Alertmanager's page reads each value as a JSON string, and does not take `+`
 * for a space (ui/app/src/Utils/Filter.elm).
 */
export function silenceURL(externalURL: string, alerts: readonly LabelSet[]): string {
  const matcher = (name: string, operator: string, value: string): string =>
    (/[\s{}!=~,\\"'`]/.test(name) ? JSON.stringify(name) : name) + operator + JSON.stringify(value)
  const matchers = Array.from(commonTo(alerts), ([name, value]) => matcher(name, '=', value))
  // If the link has no room for all labels, those of the exporter matter least.
  const isLast = (name: string): number => Number(isExporterLabel(name, alerts[0] ?? LabelSet.empty))
  const order = (names: Iterable<string>): readonly string[] =>
    byImportance(names).toSorted((one, other) => isLast(one) - isLast(other))
  const { distinguishing, differing } = compareLabels(alerts.length > 1 ? alerts : [], order)
  let room = maxFurtherLength
  for (const name of differing) {
    const values = new Set(alerts.map((labels) => labels.get(name)))
    if (values.size > maxSilencedValues && name !== alertNameLabel) continue
    const text = matcher(name, '=~', Array.from(values, quoteMeta).join('|'))
    const cost = distinguishing.includes(name) ? 0 : text.length
    if (cost > room) continue
    room -= cost
    matchers.push(text)
  }
  return `${externalURL}/#/silences/new?filter=${percentEncoded(`{${matchers.join(',')}}`)}`
}

/** Encodes a text for the query of a URL, also the signs that are markup in chats. */
export function percentEncoded(text: string): string {
  return encodeURIComponent(text.toWellFormed()).replace(
    /[!'()*~]/g,
    (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`,
  )
}
