// Replays the history with and without advice. Comparing with what was really sent would credit the advice with outages
// and earlier changes.

import type { Config } from '../../../alerting/config/config.ts'
import { matchAll } from '../../../model/matchers/matcher.ts'
import { type Duration, hour } from '../../../model/time/instant.ts'
import { type Replay, replayRecording } from '../../simulation/replay/replay-recording.ts'
import { receiverFilter } from '../receiver-filter.ts'
import type { ReportQuery, ReportSource } from '../report-source.ts'
import type { WireFinding } from '../schema.ts'
import type { Advice } from './advise.ts'
import { changeRoutes } from './change-routes.ts'
import { changeRule } from './change-rule.ts'
import { priceOf } from './price-of.ts'
import { readRecording } from './read-recording.ts'

/** A changed replay goes on for this long, so that an alert of the last minutes counts as late, and not as lost. */
const overrun: Duration = hour

interface AdviceReplay {
  readonly query: ReportQuery
  /** The alternatives for one alert name. */
  readonly advice: readonly Advice[]
  /** The alert names to replay. */
  readonly names: ReadonlySet<string>
  /** Called very often, with the progress from 0 to 1. Returns true if the time is up. */
  readonly onStep: (fraction: number) => boolean
}

/**
 * Returns the findings with their savings and prices, or without them if a replay was stopped. Advice that saves
 * nothing is left out.
 */
export async function replayAdvice(
  source: ReportSource,
  { query, advice, names, onStep }: AdviceReplay,
): Promise<readonly WireFinding[]> {
  const recording = await readRecording(source, { ...query, names, onEntry: () => onStep(0) })
  const { start } = recording
  let done = 0
  async function replay({
    events = recording.events,
    route = source.config.route,
    to = query.to + overrun,
  }): Promise<Replay> {
    const result = await replayRecording(
      { ...recording, events: events.filter(({ at }) => at <= to) },
      {
        config: { ...source.config, route },
        to,
        onStep: (time) => onStep((done + (time - start) / (to - start)) / (advice.length + 1)),
      },
    )
    done++
    return result
  }
  const before = await replay({ to: query.to })
  const findings: WireFinding[] = []
  for (const each of advice) {
    const { change } = each
    if (change === undefined) {
      findings.push(each.finding)
      continue
    }
    const changed =
      'rule' in change
        ? changeRule(recording, change)
        : { route: changeRoutes(source.config.route, change), successors: undefined }
    const after = await replay(changed)
    if (before.stopped || after.stopped) {
      findings.push(each.finding)
      continue
    }
    const saved = count(before, query, source.config) - count(after, query, source.config)
    // Outside the filter, a change may add more than it saves, for example if the alert inhibits others.
    const unfiltered = { ...query, receiver: undefined, matchers: [] }
    if (count(after, unfiltered, source.config) > count(before, unfiltered, source.config)) continue
    if (saved <= 0 && each.finding.kind !== 'silenced') continue
    const price = priceOf(recording, {
      from: query.from,
      before: before.simulated,
      after: after.simulated,
      successors: changed.successors,
    })
    findings.push({ ...each.finding, saved, ...price })
  }
  return findings
}

/** Returns how many notifications of a replay the query selects. */
function count({ simulated, held }: Replay, { from, to, receiver, matchers }: ReportQuery, config: Config): number {
  const selects = receiverFilter(config, receiver)
  const sent = simulated.map((each) => ({
    ...each,
    isHeld: false,
    alerts: [...each.firing, ...each.resolved].map(({ labels }) => labels),
  }))
  return [...held.map((each) => ({ ...each, isHeld: true })), ...sent]
    .sort((a, b) => a.at - b.at)
    .filter((each) => selects(each) && !each.isHeld && each.at >= from && each.at <= to)
    .filter(({ alerts }) => alerts.some((labels) => matchAll(matchers, labels))).length
}
