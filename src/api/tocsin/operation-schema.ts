// The state of the configuration, the cluster and the storage in the format of Tocsin's own API.

import * as v from 'valibot'
import * as w from '../wire.ts'

export const WireQuarantinedData = w.component('QuarantinedData', undefined, {
  at: w.time,
  file: w.text,
  to: w.text,
  count: w.number,
  error: w.about(w.text, 'The error that caused the latest quarantine.'),
  isTooLarge: w.optional(w.boolean, 'Present if the file is not damaged, but has more alerts than fit into memory.'),
  recoveredRows: w.optional(w.number, 'How many rows of a damaged file were recovered. Absent when only rows were quarantined.'),
  uncertainRows: w.optional(w.text, 'Describes the recovered rows that may be outdated, or may have been deleted before the damage.'),
})
export type WireQuarantinedData = w.Json<typeof WireQuarantinedData>

export const WireStorageState = w.component('StorageState', undefined, {
  directory: w.about(w.text, 'The directory in which the server stores its state.'),
  problem: w.optional(w.text, 'The reason why writes to disk currently fail; absent when they succeed.'),
  quarantined: w.about(w.list(WireQuarantinedData), 'The damaged files and rows that were quarantined since the server started, with one entry for each file or table.'),
  quarantinedFiles: w.about(
    w.list(w.object({ path: w.text, at: w.time, bytes: w.number })),
    'The quarantined files that are in the directory at the moment, newest first. The server does not use them. `bytes` includes the write-ahead log of each file.',
  ),
})
export type WireStorageState = w.Json<typeof WireStorageState>

export const WireOperation = w.component('Operation', 'The response of GET /api/tocsin/v1/operation: the state of the configuration, the cluster and the storage.', {
  now: w.about(w.time, "The server's time."),
  startedAt: w.text,
  awaitsAlertsUntil: w.optional(w.time, 'Present for two minutes after a start without stored alerts that fire: until when clients may not have sent their alerts yet.'),
  clockDifference: w.optional(
    w.number,
    "The minimum difference between the clocks of this server and of a client, in seconds. Present if, in the last ten minutes, a client has posted alerts that it regards as firing, but that had already ended according to this server's clock.",
  ),
  defaultExternalURL: w.optional(w.text, 'Present if `--web.external-url` is not set: the URL with which links in notifications begin. It has the host name of the machine.'),
  missingClusterFlag: w.optional(w.text, 'Present if the server probably has replicas, but the settings of its web port may keep them out: the flag that lets them join.'),
  config: w.object({
    loaded: w.optional(w.object({ at: w.time, file: w.text, warnings: w.list(w.text) })),
    refused: w.optional(
      w.object({ at: w.time, file: w.text, error: w.text }),
      'Present when the last reload failed. `error` has one line for each problem, with its file, line and column.',
    ),
    parts: w.optional(
      w.list(
        w.object({
          name: w.text,
          inForce: w.about(v.picklist(['current', 'last good', 'none']), 'Which version of the part is in force.'),
          matchers: w.about(w.list(w.text), 'The matchers to which the part is confined.'),
          error: w.optional(w.text, 'Why the current version was refused.'),
        }),
      ),
      'The included files and the AlertmanagerConfig resources. Absent if there are none.',
    ),
    kubernetesProblem: w.optional(w.text, 'Why requests to Kubernetes fail. The resources that were read before stay in force.'),
    areResourcesMissing: w.optional(w.boolean, 'Present while the AlertmanagerConfig resources have never been read, so that their routes are missing.'),
  }),
  cluster: w.optional(
    w.object({
      problem: w.optional(w.text, 'Why notifications may be sent more than once. Absent while all replicas reach each other.'),
      stopped: w.optional(w.list(w.text), 'The addresses of `--cluster.peer` whose replicas were stopped more than a minute ago. Absent if there are none.'),
      engine: w.optional(
        w.object({ problem: w.optional(w.text) }),
        'Present if the replicas reach each other through an engine. Its problem is absent while the engine can be used.',
      ),
      bypassesLogins: w.optional(
        v.literal(true),
        'Present if the server has logins, but whoever reaches its cluster port can join without a certificate, and then read and silence everything.',
      ),
      clockOffset: w.optional(w.number, "How far the clocks of the other replicas are ahead of this machine's clock, in seconds. Present when this clock is wrong."),
      members: w.list(
        w.object({
          name: w.text,
          address: w.text,
          isSelf: w.optional(v.literal(true), 'Present for this server.'),
          since: w.about(w.text, 'When the replica joined, as far as this server knows.'),
          version: w.optional(w.text, 'The version of Tocsin. Absent for an Alertmanager.'),
          clockOffset: w.optional(w.number, "How far the replica's clock is ahead of this machine's clock, in seconds."),
        }),
      ),
    }),
    'Absent when clustering is disabled.',
  ),
  storage: WireStorageState,
})
export type WireOperation = w.Json<typeof WireOperation>
