// Starts what changes and reports silences without a request: schedules, the expiry of idle silences, and notices.

import type { ApiDeps } from '../../api/api-deps.ts'
import { savedScheduleAdmission } from '../../api/tocsin/schedules/schedule-admission.ts'
import type { AdmissionDeps } from '../../api/v2/silences/silence-admission.ts'
import type { WebConfigFile } from '../../api/web/web-config-file.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import type { EventBus } from '../../events/event-bus.ts'
import type { RecordStore } from '../../records/record-store.ts'
import { openSchedules } from '../../schedules/open-schedules.ts'
import type { SilenceStore } from '../../silences/silence-store.ts'
import { SilenceUpkeep } from '../../silences/upkeep/silence-upkeep.ts'
import type { Engine } from '../engine.ts'
import type { Ports } from '../ports.ts'

interface Parts extends AdmissionDeps {
  readonly bus: EventBus
  readonly records: RecordStore
  readonly silences: SilenceStore
  readonly engine: Engine
  readonly cluster: Cluster
  readonly web: { readonly file: WebConfigFile } | undefined
}

/** Returns what the API needs. Call it after the first configuration is loaded. */
export function automateSilences(
  parts: Parts,
  ports: Ports,
): Required<Pick<ApiDeps, 'schedules' | 'silenceNoticesWritten'>> & AsyncDisposable {
  const { engine, cluster, web } = parts
  const opened = new AsyncDisposableStack()
  const upkeep = opened.use(
    new SilenceUpkeep({
      ...parts,
      config: () => engine.config,
      sendNotice: (notice) => engine.sendNotice(notice),
      settling: () => cluster.turns.settling?.(),
    }),
  )
  const admit = savedScheduleAdmission(parts, web?.file)
  const schedules = opened.use(openSchedules({ ...parts, admit, expand: ports.expandRecurrence }))
  void schedules.runner.run()
  return {
    schedules,
    silenceNoticesWritten: () => upkeep.lastWrite,
    [Symbol.asyncDispose]: () => opened.disposeAsync(),
  }
}
