// Finds names in `equal` and `group_by` that are valid, but are typing mistakes, such as `‘instance’` from a web page,
// or `'alertname, instance'`. No alert has such a label, so all alerts count as equal in it.

import type { Finding } from '../../../platform/schema/diagnostics.ts'
import type { CheckedConfig } from './config-check.ts'
import { writtenRoutes } from './written-routes.ts'

/** Quotes, separators, brackets and invisible characters. */
const strayCharacters = /[\p{Quotation_Mark}`´,，、;\s[\]\p{Cf}]+/u

/** Its findings are hints. */
export function* checkLabelNames(checked: CheckedConfig): Generator<Finding> {
  const { decoded, context } = checked
  function* check(owner: object, key: 'equal' | 'group_by', names: readonly string[] = []): Generator<Finding> {
    const index = names.findIndex((name) => strayCharacters.test(name))
    if (index < 0) return
    const effect = key === 'equal' ? 'one source inhibits all targets' : 'it has no effect on grouping'
    const meant = names.flatMap((name) => name.split(strayCharacters)).filter((name) => name !== '')
    yield {
      range: context.positionOfItem(owner, key, index).range,
      message: `${key} reads ${JSON.stringify(names[index])} as a single label name. If no alert has it, ${effect}`,
      hint: `Did you mean ${key}: [${meant.join(', ')}]?`,
    }
  }
  for (const rule of decoded.inhibitRules) yield* check(rule, 'equal', rule.equal)
  for (const { written } of writtenRoutes(checked).values()) yield* check(written, 'group_by', written.groupBy)
}
