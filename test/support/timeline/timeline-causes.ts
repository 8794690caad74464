// Explains every alert of a timeline, in short sentences that a test can compare.

import type { WireExplanation } from '../../../src/features/explain/schema.ts'
import { LabelSet } from '../../../src/model/labels/label-set.ts'
import { type AlertSpec, type Second, type Step, spanOf } from './timeline-case.ts'
import type { Testbed } from './timeline-player.ts'

/** What the server says about each alert, by the values of its labels: `A` or `A db`. */
export type Causes = Readonly<Record<string, string>>

/**
 * Explains every alert that the steps have posted.
 * @param at the second to explain. Undefined means now.
 */
export async function causesOf(testbed: Testbed, steps: readonly Step[], at?: Second): Promise<Causes> {
  const posted = steps.flatMap(({ actions }) => actions.flatMap((action) => ('post' in action ? action.post : [])))
  const alerts = new Map(posted.map((alert) => [nameOf(alert), alert]))
  const causes: Record<string, string> = {}
  for (const [name, { labels }] of alerts) {
    const query = new URLSearchParams({ fingerprint: LabelSet.fromRecord(labels).fingerprint })
    if (at !== undefined) query.set('at', new Date(testbed.timeAt(at)).toISOString())
    const { status, body } = await testbed.call({ method: 'GET', path: `/api/tocsin/v1/explain?${query}` })
    if (status !== 200) throw new Error(`explain was answered ${status}: ${body}`)
    causes[name] = shortened((JSON.parse(body) as WireExplanation).summary, testbed)
  }
  return causes
}

function nameOf({ labels }: AlertSpec): string {
  return Object.values(labels).join(' ')
}

/** Replaces random ids and paths, and writes times relative to the start. */
function shortened(text: string, { start }: Testbed): string {
  return text
    .replace(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, (time) => spanOf((Date.parse(time) - start) / 1000))
    .replaceAll('timeline: ', '')
    .replace(/; silence [0-9a-f-]{36}/g, '')
    .replace(/by \{alertname="(\w+)"[^}]*\}/g, 'by $1')
    .replace(/ via the rule (.*?)at \S*alertmanager\.yml:\d+/, (_, name: string) => name && ` (rule ${name.trim()})`)
    .replaceAll(' (webhook)', '')
    .replace(/dead letter \w+/, 'dead letter')
    .replace(/\.$/, '')
}
