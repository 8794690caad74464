// The API, the notices and the metrics of acknowledgements. src/alerting/acknowledgements keeps them.

import { second } from '../../model/time/instant.ts'
import { gauge } from '../../platform/telemetry/instruments.ts'
import type { Contribution, Services } from '../feature.ts'
import { acknowledgedText } from '../history/history-text.ts'
import { acknowledgementNotices } from './acknowledgement-notices.ts'
import { acknowledgementRoutes, wireAcknowledgement } from './acknowledgement-routes.ts'
import { receiversToNotify } from './receivers-to-notify.ts'
import { WireAcknowledgementDefaults, WireExplainedAcknowledgement } from './schema.ts'

type Needs = Pick<Services, 'clock' | 'logger' | 'scheduler' | 'alerts' | 'capacity' | 'coordinator'>

export function acknowledgementsFeature(needs: Needs): Contribution {
  const { logger, coordinator } = needs
  const store = coordinator.acknowledgements
  const defaultDuration = () => coordinator.config.acknowledgementDuration
  const acknowledged = gauge({
    name: 'tocsin_alerts_acknowledged',
    help: 'How many firing alerts are acknowledged.',
    read: () => [...store.list()].length,
  })
  return {
    routes: acknowledgementRoutes(store, {
      ...needs,
      defaultDuration,
      announce(alerts, input) {
        const notices = acknowledgementNotices(alerts, {
          ...input,
          receiversOf: receiversToNotify(needs),
        })
        return Promise.all(notices.map((notice) => coordinator.deliveries.sendNotice(notice)))
      },
    }),
    metrics: [acknowledged],
    operation: {
      fields: WireAcknowledgementDefaults.entries,
      read(): WireAcknowledgementDefaults {
        const duration = defaultDuration()
        return duration === undefined ? {} : { acknowledgementSeconds: duration / second }
      },
    },
    logLines: {
      'alert acknowledged': ({ fingerprint, acknowledgement: { createdBy } }) =>
        logger.info('Alert acknowledged', { fingerprint, createdBy }),
      'acknowledgement ended': ({ fingerprint, author }) =>
        logger.info('Acknowledgement ended', { fingerprint, author: author || undefined }),
    },
    explanation: {
      fields: WireExplainedAcknowledgement.entries,
      explain(labels, at) {
        const found = store.find(labels.fingerprint, at)
        if (found === undefined) return { sentences: [] }
        const acknowledgement = wireAcknowledgement(labels, found, store)
        return { fields: { acknowledgement }, sentences: [acknowledgedText(acknowledgement)] }
      },
    },
  }
}
