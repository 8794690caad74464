// Arranges the matchers of a silence as the labels of an alert's row are arranged. The functions are pure.

import { plural, t } from '@lingui/core/macro'
import { byImportance } from '../../model/labels/distinguishing-labels.ts'
import { type ListedHost, readHostList } from '../../model/matchers/host-list.ts'
import type { Matcher } from '../../model/matchers/matcher.ts'
import { compareAlerts, type LineLabel } from '../alerts/alert-comparison.ts'
import type { Labels } from '../filter/labels.ts'
import { capitalized } from '../i18n/formats.ts'
import { hostGroups, hostName, listsHosts, suggestedHosts, valueInWords } from './host-words.ts'

export interface LineMatchers {
  /** The names of the alerts that it is limited to, or '' if it matches any. */
  readonly name: string
  readonly object: readonly LineLabel[]
  /** All other matchers. */
  readonly tags: readonly LineLabel[]
}

/** @param annotations of an alert that the silence matches. Its text shows which label is its object */
export function lineMatchers(matchers: readonly Matcher[], annotations: Labels = {}): LineMatchers {
  const positive = matchers.filter(({ type, value }) => !type.startsWith('!') && value !== '')
  // An alert has to match all matchers of a label. Their hosts side by side would read as one list.
  const isOnly = (matcher: Matcher): boolean => positive.every((each) => each === matcher || each.name !== matcher.name)
  const hostsOf = (matcher: Matcher): readonly ListedHost[] => (isOnly(matcher) && suggestedHosts(matcher)) || []
  const shownValue = (matcher: Matcher): string => valueText(matcher, hostsOf(matcher))
  const named = matchers.find(({ name, type }) => name === 'alertname' && !type.startsWith('!'))
  const alert = { labels: Object.fromEntries(positive.map((each) => [each.name, shownValue(each)])), annotations }
  const { object, tags } = compareAlerts([alert], { title: { alertname: '' } }).rowOf(alert)
  const order = [...[...object, ...tags].map(({ name }) => name), ...byImportance(matchers.map(({ name }) => name))]
  const sorted = matchers
    .filter((each) => each !== named)
    .toSorted((one, other) => order.indexOf(one.name) - order.indexOf(other.name))
  const inObject = (each: Matcher) => positive.includes(each) && object.find(({ name }) => name === each.name)
  const toLabel = (each: Matcher): LineLabel => {
    const operator = each.onlyValues || hostsOf(each).length > 0 ? '=' : each.type
    const value = shownValue(each)
    const isNameOptional = !!named && operator === '=' && !!(inObject(each) || undefined)?.isNameOptional
    const hasAnyPort = hostsOf(each).length > 0 && hostsOf(each).every(({ suffix }) => suffix !== 'nothing')
    return {
      name: each.name,
      operator,
      value,
      short: value,
      note: hasAnyPort ? t`(any port)` : undefined,
      isNameOptional,
    }
  }
  return {
    name: named ? shownValue(named) : '',
    object: sorted.filter(inObject).map(toLabel),
    tags: sorted.filter((each) => !inObject(each)).map(toLabel),
  }
}

/** Returns the words of the list of silences as one text, such as `DiskFull · db-2:9100 · job=node`. */
export function lineText(matchers: readonly Matcher[]): string {
  const { name, object, tags } = lineMatchers(matchers)
  const labels = [...object, ...tags].map(({ name, operator = '=', value, note, isNameOptional }) =>
    [isNameOptional ? value : name + operator + value, note].filter(Boolean).join(' '),
  )
  return [name, ...labels].filter(Boolean).join(' · ')
}

/**
 * Says what an object covers, for a silence without an alert name: `5 hosts, any port, any alert`.
 * @param matchers all matchers of the silence. Any besides those of the object limit the alerts
 */
export function coverageText(object: readonly LineLabel[], matchers: readonly Matcher[]): string {
  const list = matchers.find((matcher) => listsHosts(matcher) && object.some(({ name }) => name === matcher.name))
  const count = (list && readHostList(list)?.length) ?? 0
  const parts = [
    count > 1 && plural(count, { one: '# host', other: '# hosts' }),
    object.some(({ note }) => note) && t`any port`,
    matchers.length === object.length && t`any alert`,
  ]
  return capitalized(parts.filter(Boolean).join(', '))
}

function valueText({ onlyValues, value }: Matcher, hosts: readonly ListedHost[]): string {
  const values = hosts.length > 0 ? hostGroups(hosts).flatMap((group) => group.hosts.map(hostName)) : undefined
  return (values ?? onlyValues?.map(valueInWords))?.join(', ') ?? (value || '""')
}
