// The problems of the server in the format of Tocsin's own API.

import * as v from 'valibot'
import * as w from '../../api/wire.ts'
import { type ConditionName, conditions } from '../../model/conditions.ts'

export const WireProblems = w.object({
  problems: w.about(
    w.list(
      w.object({
        rule: w.about(v.picklist(Object.keys(conditions) as ConditionName[]), 'The name of the shipped alerting rule.'),
        severity: v.picklist(['critical', 'warning']),
        summary: w.text,
        advice: w.about(w.text, 'What to do.'),
        detail: w.about(w.text, 'What is affected, or the error.'),
        alert: w.optional(w.text, 'If memory is short: the name of the alert that takes the most.'),
      }),
    ),
    'The ways in which this server is broken at the moment.',
  ),
})
export type WireProblems = w.Json<typeof WireProblems>
