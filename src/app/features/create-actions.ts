// Connects what people do with alerts and receivers to the engine: acknowledgements, dead letters and tests.

import { acknowledgementNotices } from '../../acknowledgements/acknowledgement-notices.ts'
import { AcknowledgementStore } from '../../acknowledgements/acknowledgement-store.ts'
import type { AlertStore } from '../../alerts/alert-store.ts'
import type { ApiDeps } from '../../api/api-deps.ts'
import { DeadLetterStore } from '../../dead-letters/dead-letter-store.ts'
import type { Clock } from '../../event-loop/clock.ts'
import type { EventBus } from '../../events/event-bus.ts'
import { testReceiver } from '../../integrations/receiver-test/test-receiver.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { NotificationLog } from '../../notification-log/notification-log.ts'
import type { RecordStore } from '../../records/record-store.ts'
import { matchRoutes } from '../../routing/route.ts'
import type { Engine } from '../engine.ts'
import type { Options } from '../options.ts'
import type { Ports } from '../ports.ts'

interface ActionContext {
  readonly clock: Clock
  readonly bus: EventBus
  readonly records: RecordStore
  readonly alerts: AlertStore
  readonly notificationLog: NotificationLog
  /** See `Turns.settling`. */
  readonly settling: () => Promise<void> | undefined
  /** The engine is created later, because it needs the acknowledgements. */
  readonly engine: () => Engine
  readonly externalURL: () => string
}

interface Actions extends Pick<ApiDeps, 'testReceiver'> {
  readonly acknowledgements: AcknowledgementStore
  readonly deadLetters: DeadLetterStore
}

/** Creates the stores. They have no timers or connections, so they need not be closed. */
export function createActions(
  { retention, receiverTestAllow }: Options,
  ports: Ports,
  context: ActionContext,
): Actions {
  const { clock, engine, externalURL } = context
  const receiversOf = (labels: LabelSet) => receiversToNotify(engine(), labels, clock.now())
  return {
    acknowledgements: new AcknowledgementStore({
      ...context,
      async announce(alerts, input) {
        const notices = acknowledgementNotices(alerts, { ...input, receiversOf })
        await Promise.all(notices.map((notice) => engine().sendNotice(notice)))
      },
    }),
    deadLetters: new DeadLetterStore({ ...context, retention, redeliver: (letter) => engine().redeliver(letter) }),
    testReceiver(test) {
      const { network, mail } = ports.openRestrictedTransports?.(receiverTestAllow) ?? ports
      return testReceiver(test, { network, mail, clock, externalURL: externalURL(), config: engine().config })
    },
  }
}

/** Returns the receivers of an alert that have `send_acknowledged`, except those whose routes are muted. */
function receiversToNotify(engine: Engine, labels: LabelSet, now: Instant): readonly string[] {
  const { route: root, receivers } = engine.config
  return matchRoutes(root, labels)
    .filter((route) => receivers.some(({ name, sendAcknowledged }) => sendAcknowledged && name === route.receiver))
    .filter((route) => engine.mutedBy(route, now).length === 0)
    .map(({ receiver }) => receiver)
}
