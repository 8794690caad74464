// Explanations: why receivers are or are not notified of an alert, now, at a later time, or in the past.

import { explainAlert } from '../../alerting/explain/explain-alert.ts'
import type { Contribution, Services } from '../feature.ts'
import { historyFeature } from '../history/history-feature.ts'
import { waitingForBackup } from '../history/waiting-for-backup.ts'
import { explainRoute } from './explain-route.ts'
import { PastConfigs } from './past-configs.ts'

interface Needs extends Pick<Services, 'api' | 'coordinator' | 'installed'> {
  readonly options: { readonly expandsEnvironment: boolean }
}

export function explainFeature({ api, coordinator, installed, options }: Needs): Contribution {
  const { reader: history } = installed.of(historyFeature)
  const environment = options.expandsEnvironment ? process.env : undefined
  const pastConfigs = history && new PastConfigs(history, { mode: api.options.matcherMode, environment })
  const route = explainRoute({
    ...api,
    history,
    sections: installed.all.flatMap(({ explanation }) => explanation ?? []),
    explain: (labels, at) => explainAlert(labels, at, coordinator.flushContext),
    waitsUntil: (alert, at) => coordinator.unconfirmed.waitsUntil(alert, at),
    routePast: async (labels, at) => pastConfigs?.route(labels, at),
  })
  return { routes: waitingForBackup(history, [route]) }
}
