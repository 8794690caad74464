// Escalation: an alert that no one acknowledges in time is sent to the receivers in its route's `escalate`. Messages can link to a page on
// which it is acknowledged.

import { Counter } from '../../platform/telemetry/instruments.ts'
import { acknowledgementsFeature } from '../acknowledgements/acknowledgements-feature.ts'
import type { Contribution, Services } from '../feature.ts'
import { escalationRoutes } from './escalation-routes.ts'
import { Escalator, type EscalatorOptions } from './escalator.ts'
import { explainEscalation } from './explain-escalation.ts'

type Needs = Pick<
  Services,
  | 'clock'
  | 'bus'
  | 'logger'
  | 'scheduler'
  | 'records'
  | 'alerts'
  | 'silences'
  | 'coordinator'
  | 'membership'
  | 'installed'
>

export function escalationFeature(needs: Needs): Contribution {
  const { logger, alerts, membership, installed } = needs
  const { store: acknowledgements } = installed.of(acknowledgementsFeature)
  const options: EscalatorOptions = {
    ...needs,
    acknowledgements,
    isAlone: () => membership.cluster.members.length <= 1,
  }
  const escalator = new Escalator(options)
  const escalated = new Counter({
    name: 'tocsin_alerts_escalated_total',
    help: 'The total number of alerts that this instance has found due for an escalation step, by the receiver of the step.',
    labels: ['receiver'],
  })
  return {
    groupExtension: escalator,
    routes: escalationRoutes(escalator, options),
    explanation: explainEscalation(escalator, options),
    metrics: [escalated],
    counts: { 'alerts escalated': ({ receiver, alerts }) => escalated.add(alerts, receiver) },
    logLines: {
      'alerts escalated': ({ groupKey, from, receiver, alerts }) =>
        logger.info('Alerts escalated', { aggrGroup: groupKey, from, receiver, alerts }),
    },
    alsoNotified(labels) {
      const alert = alerts.get(labels.fingerprint)
      if (alert === undefined) return []
      const paged = escalator
        .groupsOf(labels)
        .flatMap((group) => group.stateOf(alert)?.reached.filter((step) => group.hasPaged(step, alert)) ?? [])
      return paged.map(({ receiver }) => receiver)
    },
    isNoticeOutdated: (alert) => escalator.isOutdated(alert),
    maintain: () => void (membership.turns.settling() ?? escalator.gc()),
  }
}
