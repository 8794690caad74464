// What rotas add to the explanation of an alert.

import type { Coordinator } from '../../alerting/coordinator/coordinator.ts'
import { matchRoutes } from '../../alerting/routing/route.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Instant } from '../../model/time/instant.ts'

/** Says who is on call at a time in each rota that the routes of an alert or their steps name, and who comes next. */
export function explainRotas(labels: LabelSet, at: Instant, { config, rotas }: Coordinator): readonly string[] {
  const routes = rotas.all.size === 0 ? [] : matchRoutes(config.route, labels)
  const named = routes.flatMap(({ receiver, escalate }) => [receiver, ...escalate.map((step) => step.receiver)])
  return [...new Set(named)].flatMap((rota) => {
    const duty = rotas.dutyAt(rota, at)
    if (duty === undefined) return []
    const { receiver, insteadOf, endsAt } = duty
    const replacing = insteadOf === undefined ? '' : ` instead of ${insteadOf}`
    const next = Number.isFinite(endsAt) ? ` until ${isoTime(endsAt)}, and then ${rotas.resolve(rota, endsAt)}` : ''
    return `In the rota ${rota}, ${receiver} is on call${replacing}${next}.`
  })
}
