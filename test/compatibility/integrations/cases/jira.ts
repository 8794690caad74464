// Notifications to Jira. The responses of a case are in the order of the requests: search, issue, transitions,
// transition.

import { atlassianDocument } from '../../../../src/integrations/jira/atlassian-document.ts'
import {
  builtInText,
  type CannedResponse,
  firing,
  type IntegrationCase,
  odd,
  partlyResolved,
  plain,
  replacing,
  resolved,
  several,
  standardCases,
  type VendorCases,
} from './integration-case.ts'
import { shortenRuns } from './shorten-runs.ts'

const minimal = '{api_url: "http://HOST/rest/api/2", project: P, issue_type: Bug}'

function entry(more: string, api = 'rest/api/2'): string {
  return `{api_url: "http://HOST/${api}", project: P, issue_type: Bug, ${more}}`
}

function json(value: unknown): CannedResponse {
  return { headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(value) }
}

const nothing = json({ issues: [] })
const open = json({ issues: [{ key: 'P-1', fields: { status: { name: 'To Do', statusCategory: { key: 'new' } } } }] })
const done = json({ issues: [{ key: 'P-1', fields: { status: { name: 'Done', statusCategory: { key: 'done' } } } }] })
const transitions = json({
  transitions: [
    { id: '11', name: 'Close' },
    { id: '21', name: 'Reopen' },
  ],
})
const transitionOptions = 'resolve_transition: Close, reopen_transition: Reopen'

const failing = [400, 401, 404, 422, 429, 500, 503].flatMap((status): readonly IntegrationCase[] => [
  { name: `a search answered ${status}`, config: minimal, responses: [{ status, body: 'no' }] },
  { name: `a new issue answered ${status}`, config: minimal, responses: [nothing, { status, body: 'no' }] },
])

const withOneLine = replacing('Jira refuses a line break in the summary', /(?<="summary":"(?:[^"\\]|\\.)*)\\n/g, ' ')
const withPlainLabel = replacing(
  'Jira refuses white space in a label',
  /(?<=,"q\\"uo\\\\te)\\n\{x\}\\t(.*?😀)\s/g,
  '_{x}_$1',
)

const cases: readonly IntegrationCase[] = [
  ...standardCases(minimal).map((one) => (one.name === 'odd labels' ? { ...one, ours: withOneLine } : one)),
  {
    name: 'everything',
    config: `{api_url: "http://HOST/rest/api/2/", api_type: auto, project: 'P{{ len .Alerts }}', summary: 's {{ .Status }}', description: 'd {{ .Status }}', labels: ['z', 'a {{ .Status }}', 'B', ''], priority: 'p {{ .Status }}', issue_type: 'i {{ .Status }}', wont_fix_resolution: 'Won''t "Do"', reopen_duration: 90m, ${transitionOptions}, fields: {customfield_1: {value: '{{ .Status }}'}, components: [{name: c}], number: '{{ len .Alerts }}', text: 'yes', nothing: ~, '{{ .Status }}': x, list: [1, '2', a]}}`,
    responses: [done, undefined, transitions],
    ours: replacing(withPlainLabel.why, '"a firing"', '"a_firing"'),
  },
  {
    name: 'fields that override',
    config: entry(
      'fields: {summary: mine, labels: [x], project: {key: Q}, issuetype: {name: t}, priority: {id: "1"}, description: [a]}',
    ),
  },
  {
    name: 'odd alerts',
    config: entry(`project: '{{ .CommonLabels.quoted }}', labels: ['{{ .CommonLabels.quoted }}']`).replace(
      'project: P, ',
      '',
    ),
    steps: [firing(odd)],
    ours: {
      why: `${withOneLine.why}, and ${withPlainLabel.why}`,
      requests: (recorded) => withPlainLabel.requests(withOneLine.requests(recorded)),
    },
  },
  {
    name: 'a resolved group without an issue',
    config: entry(`send_resolved: true, ${transitionOptions}`),
    steps: [firing(plain), resolved(plain)],
  },
  { name: 'an update', config: minimal, responses: [open] },
  {
    name: 'an update without texts',
    config: entry('summary: {template: s, enable_update: false}, description: {enable_update: false}'),
    responses: [open],
  },
  {
    name: 'a new issue with texts that are not updated',
    config: entry('summary: {enable_update: false}, description: {template: d, enable_update: false}'),
  },
  {
    name: 'texts that may be updated',
    config: entry('summary: {template: s, enable_update: true}, description: d'),
    responses: [open],
  },
  {
    name: 'a resolved issue',
    config: entry(`send_resolved: true, ${transitionOptions}`),
    responses: [nothing, undefined, open, undefined, transitions],
    steps: [firing(plain), resolved(plain)],
    ours: {
      why: 'the transition is looked up before the issue is edited',
      responses: [nothing, undefined, open, transitions],
      requests: (recorded) => recorded.toSpliced(3, 2, ...recorded.slice(3, 5).reverse()),
    },
  },
  {
    name: 'an issue that is resolved already',
    config: entry(`send_resolved: true, ${transitionOptions}`),
    responses: [nothing, undefined, done],
    steps: [firing(plain), resolved(plain)],
  },
  {
    name: 'a resolved issue without a transition',
    config: entry('send_resolved: true'),
    responses: [nothing, undefined, open],
    steps: [firing(plain), resolved(plain)],
  },
  {
    name: 'some resolved',
    config: entry(`send_resolved: true, ${transitionOptions}`),
    responses: [nothing, undefined, open],
    steps: [firing(...several), partlyResolved(...several.slice(0, 1))],
  },
  {
    name: 'an issue that is opened again',
    config: entry(`${transitionOptions}, reopen_duration: 1h`),
    responses: [done, undefined, transitions],
  },
  { name: 'an issue that is open', config: entry(`${transitionOptions}, reopen_duration: 1h`), responses: [open] },
  {
    name: 'an issue that cannot be opened again',
    config: entry('reopen_transition: Other, reopen_duration: 1h'),
    responses: [done, undefined, transitions],
  },
  { name: 'an issue that is not to be opened again', config: entry('reopen_duration: 1h'), responses: [done] },
  { name: 'a reopening below a minute', config: entry(`${transitionOptions}, reopen_duration: 59s`) },
  { name: 'a reopening without a duration', config: entry(transitionOptions) },
  {
    name: 'an issue without a status',
    config: entry(transitionOptions),
    responses: [json({ issues: [{ key: 'P-2' }] })],
  },
  { name: 'two issues', config: minimal, responses: [json({ issues: [{ key: 'P-2' }, { key: 'P-1' }] })] },
  { name: 'a key with odd characters', config: minimal, responses: [json({ issues: [{ key: 'P-1?x=ü y/../z' }] })] },
  {
    name: 'v3 with a text',
    repair: ['description: text', `description: '${JSON.stringify(atlassianDocument(builtInText))}'`],
    config: entry('description: text', 'rest/api/3/'),
    responses: [nothing],
  },
  {
    name: 'v3 with a document',
    config: entry(`description: '{"type": "doc", "content": [{"text": "<b>&"}], "n": 1.50}'`, 'rest/api/3'),
  },
  { name: 'v3 with a blank', config: entry(`description: '  '`, 'rest/api/3') },
  { name: 'v3 with a number', config: entry(`description: ' 5 '`, 'rest/api/3') },
  { name: 'v2 with a blank', config: entry(`description: '  '`) },
  { name: 'v2 without a description', config: entry(`description: ''`) },
  {
    name: 'v2 without anything',
    repair: ["summary: ''", `summary: '${builtInText}'`],
    config: entry(`description: '', summary: '', priority: ''`),
  },
  { name: 'the cloud', config: entry('api_type: cloud') },
  { name: 'the cloud at v3', config: entry(`api_type: cloud, description: ''`, 'rest/api/3') },
  { name: 'a datacenter', config: entry('api_type: datacenter', 'jira//rest/api/2/') },
  {
    name: 'atlassian.net',
    config: `{api_url: "https://x.atlassian.net/rest/api/2", project: P, issue_type: Bug, http_config: {proxy_url: "http://PROXY", tls_config: {insecure_skip_verify: true}}}`,
  },
  { name: 'no path', config: '{api_url: "http://HOST", project: P, issue_type: Bug}' },
  { name: 'a path with escapes', config: '{api_url: "http://HOST/a%2Fb/ü c/", project: P, issue_type: Bug}' },
  { name: 'long texts', config: entry(`summary: "${'ü'.repeat(256)}", description: "${'ä'.repeat(32_770)}"`) },
  {
    name: 'a template that fails',
    repair: ['{{ template "none" }}', ''],
    config: entry(`priority: '{{ template "none" }}'`),
  },
  {
    name: 'a project that fails',
    config: entry(`issue_type: B, project: '{{ template "none" }}'`).replace('project: P, issue_type: Bug, ', ''),
    silent: true,
  },
  { name: 'an answer that is not JSON', config: minimal, responses: [{ body: 'no' }] },
  { name: 'an answer that is a list', config: minimal, responses: [json([])] },
  { name: 'an answer without issues', config: minimal, responses: [json({})] },
  { name: 'an answer with null', config: minimal, responses: [json({ issues: null })] },
  {
    name: 'transitions that are not JSON',
    config: entry(`${transitionOptions}, reopen_duration: 1h`),
    responses: [done, undefined, { body: 'no' }],
  },
  {
    name: 'transitions that fail',
    config: entry(`${transitionOptions}, reopen_duration: 1h`),
    responses: [done, undefined, { status: 500 }],
  },
  {
    name: 'a transition that fails',
    config: entry(`${transitionOptions}, reopen_duration: 1h`),
    responses: [done, undefined, transitions, { status: 409 }],
  },
  {
    name: 'a connection that is closed',
    config: minimal,
    responses: [{ closed: true }, { status: 400 }],
    ours: { why: 'a search is retried', requests: (recorded) => [...recorded, ...recorded] },
  },
  { name: 'a connection that is closed later', config: minimal, responses: [nothing, { closed: true }] },
  { name: 'a global url', global: 'jira_api_url: http://HOST/rest/api/2/', config: '{project: P, issue_type: Bug}' },
  ...failing,
]

export const jiraCases: VendorCases = {
  vendor: 'jira',
  normalize: shortenRuns,
  defaultResponse: ({ method }) => (method === 'POST' ? json({ issues: [], key: 'P-9' }) : { status: 204 }),
  cases,
}
