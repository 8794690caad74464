// Builds the request that searches for a group's issue, and the fields of the issue. Follows Alertmanager's
// notify/jira/jira.go.

import type { JsonValue } from '../../formats/go/json.ts'
import { compareUtf8 } from '../../formats/go/text/compare-utf8.ts'
import { goQuote } from '../../formats/go/text/quote.ts'
import { parseGoUrl } from '../../formats/go/url.ts'
import { markups } from '../../model/message/markup.ts'
import { minute } from '../../model/time/instant.ts'
import { IntegrationError, type RequestInput } from '../contract.ts'
import { joinUrl } from '../http/request-url.ts'
import { builtInList } from '../rendering/built-in-text.ts'
import { type FieldRenderer, repairing } from '../rendering/field-renderer.ts'
import { groupHash } from '../rendering/group-hash.ts'
import { joinLines } from '../rendering/join-lines.ts'
import type { Payload } from '../rendering/payload.ts'
import { renderTree } from '../rendering/render-tree.ts'
import { fitList } from '../rendering/render-within.ts'
import { codePoints, codeUnits, truncateRunes } from '../rendering/truncate.ts'
import { atlassianDocument } from './atlassian-document.ts'
import type { JiraConfig } from './schema.ts'

/** Jira's limits, in characters. */
const maxSummaryLength = 255
const maxDescriptionLength = 32_767

export interface IssueSource {
  readonly input: RequestInput<unknown>
  readonly config: JiraConfig
  readonly payload: Payload
  readonly render: FieldRenderer
}

export interface SearchRequest {
  readonly url: string
  readonly body: JsonValue
}

/**
 * Builds the request that searches for the group's issue. The search finds an open issue or, if the integration can
 * reopen issues, one that was resolved within `reopen_duration`.
 */
export function searchRequest({ config, payload, render }: IssueSource): SearchRequest {
  const { wontFixResolution, reopenTransition, reopenDuration } = config
  const minutes = Math.trunc(reopenDuration / minute)
  const canReopen = payload.status === 'firing' && reopenTransition !== '' && minutes > 0
  const conditions = [
    // In JQL, `!=` does not match issues without a resolution, so `is EMPTY` has to include them.
    ...(wontFixResolution === '' ? [] : [`(resolution is EMPTY or resolution != ${goQuote(wontFixResolution)})`]),
    canReopen ? `(resolutiondate is EMPTY OR resolutiondate >= -${minutes}m)` : 'statusCategory != Done',
    `project=${goQuote(render.strict('project', config.project))}`,
    `labels=${goQuote(groupLabel(payload))}`,
  ]
  const jql = `${conditions.join(' and ')} order by status ASC,resolutiondate DESC`
  return { url: searchURL(config), body: { fields: ['status'], jql, maxResults: 2 } }
}

type Fields = Readonly<Record<string, JsonValue>>

/**
 * The fields of a group's issue. An update may leave out the summary and the description, so that it does not overwrite
 * what people have written there.
 */
export interface IssueFields {
  readonly ofNewIssue: Fields
  readonly ofUpdate: Fields
}

/**
 * Returns the fields of an issue. The configured `fields` replace other fields of the same name. One whose template
 * fails is left out, because Jira may expect a number or an option there.
 */
export function issueFields(source: IssueSource): IssueFields {
  const { config, payload, render } = source
  const priority = render.optional('priority', config.priority)
  const labels = config.labels.map((label) => repairing(payload, () => asLabel(render.strict('labels', label))))
  const allLabels = [...labels.filter((label) => label !== undefined), groupLabel(payload)].sort(compareUtf8)
  // `fields` may have the real summary.
  const renderSummary = Object.hasOwn(config.fields.json as Fields, 'summary') ? render.text : render.required
  // Jira refuses an issue whose summary has a line break.
  const summary = truncateRunes(joinLines(renderSummary('summary', config.summary.template)), maxSummaryLength)
  const rendered = repairing(payload, () => ({ description: issueDescription(source) }))
  const { description } = rendered ?? { description: builtInDescription(source) }
  const fields = {
    project: { key: render.strict('project', config.project) },
    issuetype: byName(render.strict('issue_type', config.issueType)),
    ...(priority !== '' && { priority: byName(priority) }),
  }
  // A template that fails only for the resolution must not cost the issue its labels, or the text about the outage.
  const keepsDescription = config.description.enableUpdate === false || (!rendered && payload.status === 'resolved')
  const ofUpdate = {
    ...(!labels.includes(undefined) && { labels: allLabels }),
    ...(config.summary.enableUpdate !== false && { summary }),
    ...(description !== undefined && !keepsDescription && { description }),
  }
  const ofNewIssue = { labels: allLabels, summary, ...(description !== undefined && { description }) }
  // This object has no prototype, because a field may be named __proto__.
  const configured: Record<string, JsonValue> = Object.create(null)
  // The cast is safe, because the schema's anyMap accepts only maps with text keys.
  for (const [name, tree] of Object.entries(config.fields.json as Fields)) {
    const value = repairing(payload, () => renderTree(tree, (text) => render.strict(`fields.${name}`, text)))
    if (value !== undefined) configured[name] = value
  }
  return {
    ofNewIssue: { ...fields, ...ofNewIssue, ...configured },
    ofUpdate: { ...fields, ...ofUpdate, ...configured },
  }
}

/** Returns the description, or undefined if it is empty. API v2 expects a text, and API v3 a JSON document. */
function issueDescription({ input, config, payload }: IssueSource): JsonValue | undefined {
  const text = fitList(input, isV3(config) ? payload : { ...payload, markup: markups.jiraWiki }, {
    option: 'description',
    template: config.description.template,
    limit: codePoints(maxDescriptionLength),
    // In API v3, the limit also counts the JSON around each line of a document.
    outlineLimit: codeUnits(isV3(config) ? maxDescriptionLength / 4 : maxDescriptionLength),
  })
  if (!isV3(config)) return text === '' ? undefined : text
  const trimmed = text.trim()
  if (trimmed === '') return undefined
  try {
    return JSON.parse(trimmed)
  } catch {
    if (payload.isReadable && !/^\{\s*"/.test(trimmed)) return atlassianDocument(trimmed)
    throw new IntegrationError('the description is not JSON, which API v3 requires')
  }
}

function builtInDescription({ config, payload }: IssueSource): JsonValue {
  return isV3(config) ? atlassianDocument(builtInList(payload)) : builtInList({ ...payload, markup: markups.jiraWiki })
}

/** Jira refuses an issue if a label has a blank. So `Disk full` becomes `Disk_full`. */
function asLabel(text: string): string {
  return text.trim().replace(/\s+/g, '_')
}

/** The label that identifies the group's issue. */
function groupLabel(payload: Payload): string {
  return `ALERT{${groupHash(payload.groupKey)}}`
}

function byName(name: string): JsonValue {
  return name === '' ? {} : { name }
}

/**
 * Returns the URL for searching. Jira Cloud has removed the search from API v2, so the URL for Jira Cloud is that of
 * API v3.
 */
function searchURL({ apiUrl = '', apiType }: JiraConfig): string {
  const isCloud = apiType === 'cloud' || (apiType === 'auto' && parseGoUrl(apiUrl).host.endsWith('atlassian.net'))
  if (!isCloud) return joinUrl(apiUrl, 'search')
  return joinUrl(apiUrl, 'search/jql').replace('/rest/api/2/', '/rest/api/3/')
}

function isV3({ apiUrl = '' }: JiraConfig): boolean {
  return parseGoUrl(apiUrl).path.replace(/\/+$/, '').endsWith('/3')
}
