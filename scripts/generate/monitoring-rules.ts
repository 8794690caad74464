// The shipped alerting rules, and their table in the manual. Both follow from src/model/conditions.ts.

import { stringify } from 'yaml'
import { type Condition, conditions, outsideConditions } from '../../src/model/conditions.ts'

const all: readonly (readonly [string, Condition])[] = Object.entries({ ...conditions, ...outsideConditions })

const subject = '{{ with or $labels.alert $labels.part $labels.receiver $labels.integration }} ({{ . }}){{ end }}'

/** Returns config/monitoring/tocsin-alerts.yml. */
export function monitoringRules(): string {
  const rules = all.map(([alert, { expr = `tocsin_problem{rule="${alert}"} == 1`, severity, ...condition }]) => ({
    alert,
    expr,
    ...(condition.for && { for: condition.for }),
    labels: { severity },
    annotations: {
      summary: `{{ with $labels.instance }}{{ . }}: {{ end }}${condition.summary}${subject}`,
      description: condition.advice,
    },
  }))
  const watchdog = {
    alert: 'Watchdog',
    expr: 'vector(1)',
    labels: { severity: 'none' },
    annotations: { summary: 'Prometheus, Tocsin and this receiver are working' },
  }
  return `# Alerting rules for Tocsin itself. They work under any name of the scrape job. Written by \`npm run generate\`.
#
# Tocsin cannot notify anyone while it is down, or refuses alerts. So Watchdog always fires: route it to an external service that notifies you when it
# stops coming. If routes escalate, give its route \`escalate: []\`.

${stringify({ groups: [{ name: 'tocsin', rules: [...rules, watchdog] }] }, { lineWidth: 0, singleQuote: true })}`
}

/** Returns docs/reference/problems.gen.md. */
export function problemReference(): string {
  const table = (some: Readonly<Record<string, Condition>>): string =>
    [
      '| Rule | Severity | After | What is wrong | What to do |',
      '| --- | --- | --- | --- | --- |',
      ...Object.entries(some).map(
        ([name, each]) => `| \`${name}\` | ${each.severity} | ${each.for ?? ''} | ${each.summary}. | ${each.advice} |`,
      ),
    ].join('\n')
  return `# When Tocsin is broken

These are [the shipped alerting rules](../../config/monitoring/tocsin-alerts.yml). *After* is how long a problem must last before its rule fires.

## What Tocsin knows itself

Each problem also appears on the Status tab, in the \`tocsin_problem\` metric, and once in the log.

${table(conditions)}

A client's alerts *keep being refused* once another refusal comes at least ten seconds after the first. Configurations *differ* once the mismatch has lasted a minute.

## What only Prometheus sees

${table(outsideConditions)}
`
}
