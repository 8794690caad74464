// Shortens the explanation of an alert to one row for each receiver, and says each cause once. The function is pure.

import { type OutcomeCells, outcomeCells } from '../../../../features/explain/outcome-text.ts'
import type { WireOutcome } from '../../../../features/explain/schema.ts'

/** The integrations of a receiver have rows of their own only if they have fared differently. */
export function outcomeRows(
  explained: readonly WireOutcome[],
  file: string | undefined,
): readonly (OutcomeCells & { readonly outcome: WireOutcome })[] {
  const outcomes = explained.map(withoutComments)
  const ofReceiver = ({ integration: _, ...outcome }: WireOutcome): OutcomeCells => outcomeCells(outcome, file)
  const said = new Set<string>()
  return [...Map.groupBy(outcomes, (outcome) => `${outcome.routeId} ${ofReceiver(outcome).target}`).values()]
    .flatMap((own) => {
      const isAlike = new Set(own.map(ofReceiver).map(({ state, details }) => [state, ...details].join())).size === 1
      return isAlike
        ? own.slice(0, 1).map((outcome) => ({ outcome, ...ofReceiver(outcome) }))
        : own.map((outcome) => ({ outcome, ...outcomeCells(outcome, file) }))
    })
    .map((row) => {
      const details = row.outcome.suppression ? row.details.filter((text) => !said.has(text)) : row.details
      for (const text of details) said.add(text)
      return { ...row, details }
    })
}

/** The link to a silence, above the rows, has its comment. */
function withoutComments(outcome: WireOutcome): WireOutcome {
  const { suppression } = outcome
  const silences = suppression?.silences?.map((silence) => ({ ...silence, comment: '' }))
  return suppression && silences ? { ...outcome, suppression: { ...suppression, silences } } : outcome
}
