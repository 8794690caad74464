// The API, the explanations, the notices and the log lines of rotas and overrides. src/alerting/rotas says who is on
// call.

import { membersFrom } from '../../model/rota.ts'
import type { Instant } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import { runWithinBudget } from '../../platform/event-loop/chunked.ts'
import { gauge } from '../../platform/telemetry/instruments.ts'
import type { Contribution, Services } from '../feature.ts'
import { explainRotas } from './explain-rotas.ts'
import { type HandoverSources, handoversRoute } from './handovers.ts'
import { listOverrides, lostRotas, overrideRoutes, wireOverride } from './override-routes.ts'
import { RotaEdits } from './rota-edits.ts'
import { WireRotas } from './schema.ts'
import { isOutdatedShift, ShiftNotices } from './shift-notices.ts'
import { shiftsRoute } from './shifts-route.ts'

type Needs = HandoverSources &
  Pick<Services, 'bus' | 'logger' | 'scheduler' | 'capacity' | 'membership' | 'records' | 'externalURL'>

interface Reassignment extends Readonly<Record<'rota' | 'receiver' | 'previous', string>> {
  readonly at: Instant
}

export function rotasFeature(needs: Needs): Contribution {
  const { clock, logger, scheduler, coordinator } = needs
  const { rotas } = coordinator
  let notices: ShiftNotices | undefined
  const ignoredOverrides = () => rotas.overrides().filter(({ problem }) => problem !== undefined)
  /** By rota: the last reload that has put someone else on call. */
  const reassigned = new Map<string, Reassignment>()
  needs.bus.on('shift reassigned', ({ rota, receiver, previous }) => {
    const last = reassigned.get(rota)
    const shiftStart = rotas.shifts(rota, clock.now()).next().value?.startsAt ?? 0
    if (last?.previous === receiver && last.at >= shiftStart) reassigned.delete(rota)
    else reassigned.set(rota, { rota, receiver, previous, at: clock.now() })
  })
  const isPresent = ({ rota, receiver, at }: Reassignment): boolean => {
    const duty = rotas.dutyAt(rota, clock.now())
    return duty?.receiver === receiver && duty.startsAt <= at
  }
  const onCall = gauge({
    name: 'tocsin_on_call',
    help: 'Has a series with the value 1 for the member of each rota that is on call.',
    read: () =>
      Array.from(rotas.all.keys(), (rota) => ({
        labels: { rota, receiver: rotas.resolve(rota, clock.now()) },
        value: 1,
      })),
  })
  async function warnOfOverrides(): Promise<void> {
    const overrides = await runWithinBudget(
      listOverrides(rotas, (override) => ({ ...wireOverride(override, rotas), lost: lostRotas(override, rotas) })),
      scheduler.startJob(),
    )
    for (const { id, receiver, problem, formerRotas, lost } of overrides) {
      if (problem !== undefined)
        logger.warn('An override has no effect, so the replaced member is paged', { id, receiver, err: problem })
      else if (lost.length > 0)
        logger.warn('A rota has left the bounds of an override, so the replaced member is paged there', {
          id,
          receiver,
          rotas: lost.join(),
        })
      if (formerRotas !== undefined)
        logger.warn('An override no longer covers the shift that it was made for', {
          id,
          receiver,
          rotas: formerRotas.join(),
        })
    }
  }
  return {
    routes: [shiftsRoute(needs, new RotaEdits(needs)), handoversRoute(needs), ...overrideRoutes(rotas, needs)],
    metrics: [onCall],
    explanation: { explain: (labels, at) => ({ sentences: explainRotas(labels, at, coordinator) }) },
    operation: {
      fields: WireRotas.entries,
      read(caller): WireRotas {
        const within = rotas.rotasWithin(caller?.grant.bounds)
        const all = Array.from(rotas.all, ([name, rota]) => ({
          name,
          members: membersFrom(rota, clock.now()).filter((member) => !rota.deleted?.has(member)),
          onCall: rotas.resolve(name, clock.now()),
          ...(!within.has(name) && { outOfBounds: true }),
        }))
        const ignored = ignoredOverrides().map((each) => wireOverride(each, rotas))
        const shifts = [...reassigned.values()].filter(isPresent).map(({ at: _, ...shift }) => shift)
        return {
          ...(all.length > 0 && { rotas: all }),
          ...(shifts.length > 0 && { reassignedShifts: shifts }),
          ...(ignored.length > 0 && { ignoredOverrides: ignored }),
        }
      },
    },
    start() {
      notices = new ShiftNotices(needs)
    },
    isNoticeOutdated: (alert) => isOutdatedShift(alert, rotas, clock.now()),
    dispose: () => notices?.[Symbol.dispose](),
    logLines: {
      'shift began': ({ rota, receiver }) => logger.info('Another member is on call', { rota, receiver }),
      'shift reassigned': ({ rota, receiver, previous }) =>
        logger.warn('A reload has changed who is on call now', { rota, receiver, previous }),
      'rota edited': ({ rota, rotation }) =>
        logger.warn(
          `The configuration has changed past shifts and hours of a rota. To keep them, undo the edit${rotation ? ', and add this rotation' : ''}`,
          { rota, rotation },
        ),
      'override changed': ({ change, author, override: { id, receiver, by, createdBy, endsAt } }) =>
        logger.info(`Override ${change}`, { id, receiver, by, createdBy, author, endsAt: timestampOf(endsAt).text }),
      'config loaded': () => void warnOfOverrides(),
    },
  }
}
