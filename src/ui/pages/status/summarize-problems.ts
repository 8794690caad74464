// Counts what may keep a notification from someone: refused alerts, failing receivers, dead letters and the like. The
// function is pure.

import { plural, t } from '@lingui/core/macro'
import type { WireOperation } from '../../../api/tocsin/operation-schema.ts'
import type { WireReceiverRecord } from '../../../api/tocsin/schema.ts'
import type { WireHeartbeats } from '../../../features/heartbeats/schema.ts'
import type { ConditionName } from '../../../model/conditions.ts'
import { hasProblem, type ReceiverRow, receiverRows } from './receiver-rows.ts'

interface ProblemSources {
  readonly receivers: readonly WireReceiverRecord[]
  readonly deadLetters: number
  readonly ignoredOverrides?: number
  /** See `missingHeartbeats`. */
  readonly heartbeats?: readonly string[]
  /** The conditions that hold. */
  readonly rules?: readonly ConditionName[]
  /** If memory is short: the name of the alert that takes the most. */
  readonly alert?: string | undefined
  readonly config: Pick<WireOperation['config'], 'refused' | 'parts'>
}

/** Returns the names of the heartbeats that are missing, unless someone has silenced their alerts. */
export function missingHeartbeats({ heartbeats = [] }: WireHeartbeats): readonly string[] {
  return heartbeats.flatMap(({ name, isMissing, isSilenced }) => (isMissing && !isSilenced ? name : []))
}

/** Names up to three heartbeats, so that the text fits on a wall display. */
export function missingHeartbeatsText(names: readonly string[]): string {
  const list = names.join(', ')
  return names.length > 3 ? t`${names.length} heartbeats missing` : t`heartbeat missing: ${list}`
}

/** Returns the number of problems, and a text such as `1 failing receiver, 2 dead letters`. */
export function summarizeProblems({
  receivers,
  deadLetters,
  config,
  ignoredOverrides = 0,
  heartbeats = [],
  rules = [],
  alert,
}: ProblemSources): {
  readonly count: number
  readonly text: string
} {
  const { here = [], everywhere = [] } = Object.groupBy(receiverRows(receivers).filter(hasProblem), ({ state }) =>
    state === 'failed here' ? 'here' : 'everywhere',
  )
  const namesOf = (rows: readonly ReceiverRow[]) => new Set(rows.map(({ receiver }) => receiver))
  const failing = namesOf(everywhere).size
  const failedHere = namesOf([...here, ...everywhere]).size - failing
  const parts = config.parts?.filter(({ error }) => error !== undefined).length ?? 0
  const has = (...some: readonly ConditionName[]): number => Number(some.some((rule) => rules.includes(rule)))
  const problems = [
    { count: heartbeats.length, text: missingHeartbeatsText(heartbeats) },
    { count: has('TocsinAlertsRefused'), text: t`alerts are being rejected` },
    {
      count: has('TocsinAlertFlood'),
      text: alert ? t`flood of ${alert}: new alerts refused` : t`memory full: new alerts refused`,
    },
    { count: has('TocsinNearCapacity'), text: alert ? t`memory nearly full: ${alert}` : t`memory nearly full` },
    { count: has('TocsinAlertsArriveEnded'), text: t`alerts arrive already expired` },
    { count: failing, text: plural(failing, { one: '# failing receiver', other: '# failing receivers' }) },
    {
      count: failedHere,
      text: plural(failedHere, {
        one: '# receiver failed on this replica',
        other: '# receivers failed on this replica',
      }),
    },
    { count: deadLetters, text: plural(deadLetters, { one: '# dead letter', other: '# dead letters' }) },
    { count: config.refused === undefined ? 0 : 1, text: t`configuration rejected` },
    { count: has('TocsinWebConfigurationRefused'), text: t`web configuration invalid` },
    { count: has('TocsinViewsRefused'), text: t`views file invalid` },
    { count: has('TocsinCannotWrite', 'TocsinDiskStalled'), text: t`storage not writable` },
    {
      count: has('TocsinClusterDegraded', 'TocsinEngineDown', 'TocsinConfigurationsDiffer'),
      text: t`cluster degraded`,
    },
    { count: parts, text: plural(parts, { one: '# rejected part', other: '# rejected parts' }) },
    {
      count: ignoredOverrides,
      text: plural(ignoredOverrides, { one: '# override with no effect', other: '# overrides with no effect' }),
    },
  ].filter(({ count }) => count > 0)
  return {
    count: problems.reduce((sum, { count }) => sum + count, 0),
    text: problems.map(({ text }) => text).join(', '),
  }
}
