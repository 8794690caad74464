// Converts the state of the engine and the stores to what the gauges read at each scrape.

import type { AcknowledgementStore } from '../acknowledgements/acknowledgement-store.ts'
import type { DeadLetterStore } from '../dead-letters/dead-letter-store.ts'
import { type AlertStateContext, countAlertStates, countAlertStatesByGroup } from '../dispatch/count-alert-states.ts'
import type { Clock } from '../event-loop/clock.ts'
import type { FairScheduler } from '../event-loop/fair-scheduler.ts'
import type { NotificationLog } from '../notification-log/notification-log.ts'
import type { SilenceStore } from '../silences/silence-store.ts'
import type { Storage } from '../storage/storage.ts'
import type { MetricsOptions } from '../telemetry/metrics/create-metrics.ts'
import type { Engine } from './engine.ts'

interface MeasuredParts {
  readonly clock: Clock
  readonly scheduler: FairScheduler
  readonly engine: Engine
  readonly storage: Storage
  readonly silences: SilenceStore
  readonly notificationLog: NotificationLog
  readonly acknowledgements: AcknowledgementStore
  readonly deadLetters: DeadLetterStore
}

/** @param parts is called only during a scrape, so the parts may be created after the metrics */
export function metricSources(parts: () => MeasuredParts): MetricsOptions['sources'] {
  return {
    alertsByState: () => countAlertStates(parts().engine.groups(), alertStates(parts())),
    alertsByGroup: () => countAlertStatesByGroup(parts().engine.groups(), alertStates(parts())),
    groups: () => [...parts().engine.groups()].length,
    silencesByState: () => {
      const { silences } = parts()
      return {
        active: silences.count('active'),
        pending: silences.count('pending'),
        expired: silences.count('expired'),
      }
    },
    acknowledgedAlerts: () => [...parts().acknowledgements.list()].length,
    deadLetters: () => parts().deadLetters.list().length,
    notificationLogSize: () => parts().notificationLog.size,
    quarantinedFiles: () => parts().storage.quarantinedFiles(),
    pendingNotifications: () => parts().engine.pendingNotifications,
  }
}

function alertStates({ clock, scheduler, engine, silences }: MeasuredParts): AlertStateContext {
  return {
    isSuppressed: (labels, now) =>
      silences.silencedBy(labels, now).length > 0 || engine.inhibitedBy(labels, now).length > 0,
    now: clock.now(),
    budget: scheduler.startJob(),
  }
}
