// The API, the explanations and the metrics of escalations. src/alerting/escalation decides about them.

import { Counter } from '../../platform/telemetry/instruments.ts'
import type { Contribution, Services } from '../feature.ts'
import { historyFeature } from '../history/history-feature.ts'
import { waitingForBackup } from '../history/waiting-for-backup.ts'
import { escalateNowRoute } from './escalate-now-route.ts'
import { escalationRoutes } from './escalation-routes.ts'
import { explainEscalation } from './explain-escalation.ts'
import { pageToLaterMember } from './later-pages.ts'
import { WireExplainedEscalation } from './schema.ts'

export function escalationFeature(
  needs: Pick<
    Services,
    'clock' | 'bus' | 'logger' | 'scheduler' | 'alerts' | 'notificationLog' | 'coordinator' | 'installed'
  >,
): Contribution {
  const { reader: history } = needs.installed.of(historyFeature)
  const escalated = new Counter({
    name: 'tocsin_alerts_escalated_total',
    help: 'The total number of alerts that this replica has found due for an escalation step, by the receiver of the step.',
    labels: ['receiver'],
  })
  return {
    routes: [...waitingForBackup(history, escalationRoutes(needs, history)), escalateNowRoute(needs)],
    explanation: {
      fields: WireExplainedEscalation.entries,
      *explain(labels, at) {
        const sentences = yield* explainEscalation(labels, at, needs)
        const page = at > needs.clock.now() ? undefined : pageToLaterMember(labels, needs.coordinator.flushContext)
        if (page === undefined) return { sentences }
        const sentence = `After the acknowledgement ends, ${page.receiver} is notified at ${page.at}.`
        return { fields: { afterAcknowledgement: page }, sentences: [...sentences, sentence] }
      },
    },
    metrics: [escalated],
    counts: { 'alerts escalated': ({ receiver, alerts }) => escalated.add(alerts, receiver) },
    logLines: {
      'escalation requested': ({ author, from, receiver, fingerprints }) =>
        needs.logger.info('Escalation requested', { author, from, receiver, alerts: fingerprints.length }),
      'alerts escalated': ({ groupKey, from, receiver, alerts }) =>
        needs.logger.info('Alerts escalated', { aggrGroup: groupKey, from, receiver, alerts }),
    },
  }
}
