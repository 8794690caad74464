// Nothing that has ended comes back, nothing that was confirmed is lost, and a member that is ready has all of its
// state.

import type { Evidence } from './evidence.ts'

export function* wholeState(evidence: Evidence): Generator<string> {
  const { looks, scenario } = evidence.trace
  for (const { at, member, firing, silenced, withoutOption } of looks) {
    const views = evidence.viewsDuring(member, at - (scenario.members === 1 ? 0 : 2000), at)
    // A heartbeat is checked once a minute.
    const lately = evidence.viewsDuring(member, at - 62_000, at)
    const who = `at ${evidence.time(at)}, member ${member} is ready`
    for (const alert of evidence.alerts) {
      const recent = alert.startsWith('Tocsin') ? lately : views
      if (firing.includes(alert) && !recent.some(({ mayFire }) => mayFire.has(alert)))
        yield `${who}, and ${alert} is back`
      if (!firing.includes(alert) && recent.every((view) => view.firing.has(alert))) yield `${who}, but lacks ${alert}`
      if (views.every((view) => view.silenced.has(alert) !== silenced.includes(alert)))
        yield silenced.includes(alert)
          ? `${who}, and a silence of ${alert} is back`
          : `${who}, but lacks a silence of ${alert}`
    }
    if (withoutOption.length > 0) yield `${who}, but a silence has lost its options`
  }
}
