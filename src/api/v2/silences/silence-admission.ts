// Decides whether a caller may save or expire a silence: by the bounds of the caller's role, and by the silence policy.

import type { Admission, SilenceChange, SilenceRefusal } from '../../../alerting/silences/silence-change.ts'
import type { SilenceDraft, SilenceInput } from '../../../alerting/silences/silence-rules.ts'
import { isResolvedAt } from '../../../model/alert.ts'
import { implies } from '../../../model/matchers/implies.ts'
import { formatMatchers, type Matcher, matchAll } from '../../../model/matchers/matcher.ts'
import { oneLine } from '../../../model/message/shorten.ts'
import { overrideAnnotation, policyRefusal } from '../../../model/policy-override.ts'
import type { TimeBudget } from '../../../platform/event-loop/time-budget.ts'
import type { ApiDeps } from '../../api-deps.ts'
import { type AlertCounts, findViolations } from '../../identity/silences/silence-policy.ts'
import type { SilenceRights } from '../../identity/silences/silence-rights.ts'

const maxAuthorLength = 256

/** What is needed to count the alerts that a silence matches. */
export type AdmissionDeps = Pick<ApiDeps, 'clock' | 'scheduler' | 'alerts' | 'slowMatches'>

/**
 * Replaces what a client must not choose: the creator, and a reason for overriding the policy unless it is an admin.
 * @param ownName what the client calls its user, such as `root`. That is the person who has logged in, and no author
 */
export function attributeTo(caller: SilenceRights, input: SilenceInput, ownName?: string): SilenceInput {
  const claimedCreator = input.createdBy === ownName ? '' : oneLine(input.createdBy, maxAuthorLength)
  return {
    ...input,
    ...(caller.identity && { createdBy: caller.identity.name, claimedCreator }),
    annotations: input.annotations.filter((name) => name !== overrideAnnotation || mayOverride(caller)),
  }
}

/** Returns the check that the silence store runs before it makes a change for this caller. */
export function admissionFor(caller: SilenceRights, deps: AdmissionDeps, isAborted?: () => boolean): Admission {
  return async (change) => {
    const outside = checkBounds(caller, change)
    if (outside !== undefined) return outside
    const { draft } = change
    const author = caller.identity && { author: caller.identity.name }
    if (draft === undefined) return { ...author }
    const needsCounts = caller.silencePolicy.some(({ maxAlertShare }) => maxAlertShare !== undefined)
    const alerts = needsCounts ? await countAlerts(draft.matchers, deps, deps.scheduler.startJob(isAborted)) : undefined
    const violations = findViolations(caller.silencePolicy, { silence: draft, now: deps.clock.now(), alerts })
    if (violations.length === 0) return { ...author }
    const overrideReason = mayOverride(caller) ? draft.annotations.get(overrideAnnotation).trim() : ''
    if (overrideReason !== '') return { ...author, overrideReason }
    const hint = mayOverride(caller) ? `\nTo override it, give a reason in the annotation ${overrideAnnotation}.` : ''
    return { ok: false, code: 'invalid', message: policyRefusal + violations.join('; ') + hint }
  }
}

function mayOverride({ identity, grant }: SilenceRights): boolean {
  return identity !== undefined && grant.role === 'admin'
}

function checkBounds(
  { grant: { bounds } }: SilenceRights,
  { draft, previous }: SilenceChange,
): SilenceRefusal | undefined {
  if (bounds === undefined) return undefined
  const isWithin = ({ matchers, extension }: SilenceDraft): boolean =>
    [matchers, ...(extension?.alternatives ?? [])].every((set) => bounds.some((bound) => implies(set, bound)))
  const allowed = bounds.map(formatMatchers).join(' or ')
  // Replacing a silence expires it, so the previous version has to be within the bounds as well.
  if (previous !== undefined && !isWithin(previous))
    return { ok: false, code: 'forbidden', message: `you may only change silences within ${allowed}` }
  if (draft !== undefined && !isWithin(draft))
    return {
      ok: false,
      code: 'forbidden',
      message: `you may only silence alerts within ${allowed}: add these matchers`,
    }
  return undefined
}

async function countAlerts(
  matchers: readonly Matcher[],
  deps: AdmissionDeps,
  budget: TimeBudget,
): Promise<AlertCounts> {
  const now = deps.clock.now()
  const counts = { matched: 0, firing: 0 }
  for (const alert of [...deps.alerts.all()]) {
    if (budget.countItem()) await budget.yield()
    if (isResolvedAt(alert, now)) continue
    const slow = deps.slowMatches.computeList(matchers, [alert.labels], budget)
    if (slow !== undefined) await slow
    counts.firing++
    if (matchAll(matchers, alert.labels)) counts.matched++
  }
  return counts
}
