// Notifications to Pushover, through a proxy, since its URL is fixed.

import {
  firing,
  type IntegrationCase,
  odd,
  plain,
  resolved,
  responseCases,
  standardCases,
  type VendorCases,
  type WireRecord,
} from './integration-case.ts'
import { shortenRuns } from './shorten-runs.ts'

const throughProxy = 'http_config: {proxy_url: "http://PROXY", tls_config: {insecure_skip_verify: true}}'

function entry(more = ''): string {
  return `{user_key: u, token: t, ${throughProxy}${more === '' ? '' : `, ${more}`}}`
}

const cases: readonly IntegrationCase[] = [
  ...standardCases(entry()),
  {
    name: 'everything',
    config:
      `{user_key: 'u {{ .Status }}', token: 't {{ .Status }}', title: 'ti {{ .Status }}', message: 'm {{ .Status }}', url: 'http://x.example/{{ .Status }}', url_title: 'ut {{ .Status }}', device: 'd {{ .Status }}', sound: 's {{ .Status }}', priority: '{{ len .Alerts }}', retry: 90s, expire: 1h30m10.7s, ttl: 1d2h, monospace: true, ${throughProxy}}`.replace(
        '1d2h',
        '26h',
      ),
    steps: [firing(plain), resolved(plain)],
  },
  { name: 'html', config: entry('html: true'), steps: [firing(odd)] },
  {
    name: 'html of its own',
    config: entry(`html: true, message: '<b>{{ .CommonAnnotations.html }}</b> {{ .CommonAnnotations.plus }}'`),
    steps: [firing(odd)],
  },
  {
    name: 'keys in files',
    config: `{user_key_file: FILE/user, token_file: FILE/token, ${throughProxy}}`,
    files: { user: ' u {{ .Status }}\n', token: ' t\n' },
    ours: {
      why: '0.35 trims the files',
      requests: (recorded) =>
        recorded.map((each) => ({ ...each, url: each.url.replace(/&(token|user)=\+([^&]*)%0A/g, '&$1=$2') })),
    },
  },
  {
    name: 'a token file that is not there',
    config: `{user_key: u, token_file: FILE/token, ${throughProxy}}`,
    silent: true,
  },
  {
    name: 'a user file that is not there',
    config: `{user_key_file: FILE/user, token: t, ${throughProxy}}`,
    silent: true,
  },
  {
    name: 'a template that fails',
    repair: ['{{ template "none" }}', ''],
    config: entry(`sound: '{{ template "none" }}'`),
    silent: true,
  },
  { name: 'empty texts', config: entry(`title: '', message: ' ', url: '', priority: ''`) },
  { name: 'durations below a second', config: entry('retry: 999ms, expire: 1.9s, ttl: 999ms') },
  { name: 'a ttl of a second', config: entry('ttl: 1s') },
  { name: 'no durations', config: entry('retry: 0s, expire: 0s') },
  {
    name: 'long texts',
    config: entry(
      `title: "${'ü'.repeat(251)}", message: "${'ä'.repeat(1025)}", url: "${'x'.repeat(513)}", url_title: "${'y'.repeat(600)}"`,
    ),
    ours: {
      why: 'Pushover refuses a url_title of more than 100 characters',
      requests: (recorded) =>
        recorded.map((one) => ({ ...one, url: one.url.replace('y×600', `${'y'.repeat(99)}%E2%80%A6`) })),
    },
  },
  {
    name: 'a message that ends in blanks where it is cut',
    config: entry(`message: "  ${'ä'.repeat(1000)}${' '.repeat(60)}x"`),
  },
  ...responseCases(entry()),
]

/** Removes the tag of an emergency, which Alertmanager does not send: see pushover.test.ts. */
function normalize(record: WireRecord): WireRecord {
  const isCancellation = record.url.includes('/cancel_by_tag/')
  return isCancellation ? cancellation : shortenRuns({ ...record, url: record.url.replace(/&tags=\w+/, '') })
}

const cancellation: WireRecord = { method: 'POST', url: 'cancel_by_tag', headers: {} }

export const pushoverCases: VendorCases = {
  vendor: 'pushover',
  normalize,
  cases: cases.map((one) =>
    one.name === 'fires and resolves'
      ? {
          ...one,
          ours: { why: 'the emergency is cancelled', requests: (recorded) => recorded.toSpliced(1, 0, cancellation) },
        }
      : one,
  ),
}
