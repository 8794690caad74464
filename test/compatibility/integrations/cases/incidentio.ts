// Notifications to incident.io.

import {
  firing,
  type IntegrationCase,
  odd,
  plain,
  responseCases,
  several,
  standardCases,
  type VendorCases,
  type WireRecord,
} from './integration-case.ts'
import { shortenRuns } from './shorten-runs.ts'

const minimal = '{url: "http://HOST/alerts", alert_source_token: token}'
const large = { ...plain, annotations: { much: 'x'.repeat(300_000) } }

const cases: readonly IntegrationCase[] = [
  ...standardCases(minimal),
  {
    name: 'a url in a file',
    config: '{url_file: FILE/url, alert_source_token: t}',
    files: { url: ' http://HOST/x?y=1 \n' },
  },
  { name: 'a url file that is not there', config: '{url_file: FILE/url, alert_source_token: t}', silent: true },
  {
    name: 'a token in a file',
    config: '{url: "http://HOST/", alert_source_token_file: FILE/token}',
    files: { token: ' t\n' },
  },
  {
    name: 'an authorization',
    config: '{url: "http://HOST/", http_config: {authorization: {type: Token, credentials: c}}}',
  },
  { name: 'no token', config: '{url: "http://HOST/"}' },
  {
    name: 'a token beside a global authorization',
    global: 'http_config: {authorization: {credentials: g}}',
    config: '{url: "http://HOST/", alert_source_token: t}',
  },
  {
    name: 'max_alerts',
    config: '{url: "http://HOST/", alert_source_token: t, max_alerts: 2}',
    steps: [firing(...several)],
  },
  { name: 'an odd alert', config: minimal, steps: [firing(odd)] },
  {
    name: 'two large alerts',
    config: minimal,
    steps: [firing(large, { ...large, labels: { ...large.labels, instance: 'db-2' } })],
    ours: { why: 'long annotations are shortened before an alert is left out', requests: withSecondAlert },
  },
  {
    name: 'an alert that is too large',
    config: minimal,
    steps: [firing({ ...plain, annotations: { much: 'x'.repeat(530_000) } })],
  },
  ...responseCases(minimal),
]

function withSecondAlert(recorded: readonly WireRecord[]): readonly WireRecord[] {
  const [request] = JSON.parse(JSON.stringify(recorded).replaceAll('x×300000', 'x×174400…'))
  const [first] = request.json.alerts
  request.json.alerts.push({ ...first, labels: { ...first.labels, instance: 'db-2' }, fingerprint: 'bfaccc55fd24449c' })
  return [request]
}

/** Alertmanager 0.34 also sends route labels. */
function withRouteLabels(recorded: readonly WireRecord[]): readonly WireRecord[] {
  return recorded.map((request) => ({ ...request, json: { ...(request.json as object), routeLabels: {} } }))
}

export const incidentioCases: VendorCases = {
  vendor: 'incidentio',
  normalize: shortenRuns,
  ours: { why: '0.34 has route labels', requests: withRouteLabels },
  cases,
}
