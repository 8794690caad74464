// The JSON of /api/v2, which the handlers, the command line and the web page use. The source of these types is
// Alertmanager's api/v2/openapi.yaml. Times are in RFC 3339 format. Times in responses have exactly three fraction
// digits.

import * as v from 'valibot'
import * as w from '../wire.ts'

export const AlertState = w.named('AlertState', undefined, v.picklist(['active', 'suppressed', 'unprocessed']))
export type AlertState = w.Json<typeof AlertState>

export const WireReceiverReference = w.component('ReceiverReference', undefined, { name: w.text })
export type WireReceiverReference = w.Json<typeof WireReceiverReference>

export const WireReceiver = w.component('Receiver', 'A receiver of GET /receivers. Its labels always include `name`.', {
  ...WireReceiverReference.entries,
  labels: w.optional(w.map(w.text)),
})
export type WireReceiver = w.Json<typeof WireReceiver>

export const WireAlertStatus = w.component('AlertStatus', undefined, {
  state: AlertState,
  inhibitedBy: w.about(w.list(w.text), 'The fingerprints of the alerts that inhibit this alert.'),
  mutedBy: w.about(w.list(w.text), "The names of the time intervals that mute the alert's group; always empty in GET /alerts."),
  silencedBy: w.about(w.list(w.text), 'The ids of the active silences that match this alert.'),
})
export type WireAlertStatus = w.Json<typeof WireAlertStatus>

export const WireAlert = w.component('Alert', 'An alert of GET /alerts and GET /alerts/groups.', {
  annotations: w.map(w.text),
  endsAt: w.time,
  fingerprint: w.text,
  receivers: w.list(WireReceiverReference),
  startsAt: w.time,
  status: WireAlertStatus,
  updatedAt: w.time,
  generatorURL: w.optional(w.text, 'The URL that the client sent; absent when the client sent none. Check the URL before you use it as a link.'),
  labels: w.map(w.text),
})
export type WireAlert = w.Json<typeof WireAlert>

export const WirePostableAlert = w.component('PostableAlert', 'An alert of POST /alerts.', {
  labels: w.map(w.text),
  annotations: w.optional(w.map(w.text)),
  startsAt: w.optional(w.time),
  endsAt: w.optional(w.time),
  generatorURL: w.optional(w.text),
})
export type WirePostableAlert = w.Json<typeof WirePostableAlert>

export const WireAlertGroup = w.component('AlertGroup', 'A group of GET /alerts/groups.', {
  alerts: w.list(WireAlert),
  labels: w.map(w.text),
  receiver: WireReceiverReference,
  routeLabels: w.map(w.text),
})
export type WireAlertGroup = w.Json<typeof WireAlertGroup>

export const WireMatcher = w.component('Matcher', undefined, {
  name: w.text,
  value: w.text,
  isRegex: w.boolean,
  isEqual: w.optional(w.boolean, 'Absent means true.'),
})
export type WireMatcher = w.Json<typeof WireMatcher>

export const WirePostableSilence = w.component(
  'PostableSilence',
  'The body of POST /silences. With an `id`, the request updates the silence with this id, or replaces it with a new silence.',
  {
    id: w.optional(w.text),
    matchers: w.list(WireMatcher),
    startsAt: w.time,
    endsAt: w.time,
    createdBy: w.text,
    comment: w.text,
    annotations: w.optional(w.map(w.text), 'An edit without this field keeps the annotations whose names begin with `tocsin_`.'),
  },
)
export type WirePostableSilence = w.Json<typeof WirePostableSilence>

export const WireSilence = w.component('Silence', undefined, {
  ...WirePostableSilence.entries,
  id: w.text,
  status: w.object({ state: v.picklist(['active', 'pending', 'expired']) }),
  updatedAt: w.time,
  alternativeMatchers: w.optional(
    w.list(w.list(WireMatcher)),
    'Further sets of matchers, each of which silences alerts as `matchers` does. Only in silences from other replicas of a cluster.',
  ),
  receiverMatchers: w.optional(
    w.list(w.list(WireMatcher)),
    'If present, the silence only applies to receivers whose labels match one of these sets. Also only from other replicas.',
  ),
})
export type WireSilence = w.Json<typeof WireSilence>

export const WireWrittenSilence = w.component('WrittenSilence', 'The response to a change of a silence.', {
  silenceID: v.pipe(w.text, v.metadata({ format: 'uuid' })),
  silence: w.optional(WireSilence, 'The stored version. Only if the request has the header X-Tocsin-Based-On.'),
  isChanged: w.optional(w.boolean, 'False if the silence already was as requested. Also only with that header.'),
})
export type WireWrittenSilence = w.Json<typeof WireWrittenSilence>

export const WirePeer = w.component('Peer', undefined, { address: w.text, name: w.text })
export type WirePeer = w.Json<typeof WirePeer>

export const WireClusterStatus = w.component('ClusterStatus', undefined, {
  status: v.picklist(['ready', 'settling', 'disabled']),
  name: w.optional(w.text),
  peers: w.list(WirePeer),
})
export type WireClusterStatus = w.Json<typeof WireClusterStatus>

export const WireVersionInfo = w.component('VersionInfo', undefined, {
  version: w.about(w.text, 'The Alertmanager release that the API is compatible with.'),
  revision: w.text,
  branch: w.text,
  buildUser: w.text,
  buildDate: w.text,
  goVersion: w.about(w.text, 'The version of the runtime. Alertmanager reports its Go version here, and Tocsin its Node.js version.'),
  tocsin: w.about(w.text, "Tocsin's own version. Alertmanager does not have this field."),
})
export type WireVersionInfo = w.Json<typeof WireVersionInfo>

export const WireStatus = w.component('Status', undefined, {
  cluster: WireClusterStatus,
  versionInfo: WireVersionInfo,
  config: w.object({ original: w.text }),
  uptime: w.time,
})
export type WireStatus = w.Json<typeof WireStatus>

export const WireProblem = w.component(
  'Problem',
  'The body of an error that the server finds before a handler runs. Codes from 600 are validation errors, which are sent with status 422. Handlers respond to other errors with a JSON string instead.',
  { code: w.number, message: w.text },
)
export type WireProblem = w.Json<typeof WireProblem>
