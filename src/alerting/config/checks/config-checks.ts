// All checks that find warnings.

import type { Problem } from '../../../platform/schema/config-error.ts'
import type { Finding } from '../../../platform/schema/diagnostics.ts'
import { checkAcknowledgeLinks } from './acknowledge-links.ts'
import { checkCommonValues } from './common-values.ts'
import type { CheckedConfig, ConfigCheck } from './config-check.ts'
import { checkDefaultTemplates } from './default-templates.ts'
import { checkEscalatedHeartbeats, checkEscalations, checkMembersAsSteps } from './escalations.ts'
import { checkFallbacks } from './fallbacks.ts'
import { checkFiles, checkSkippedFiles, checkTemplatePatterns } from './files.ts'
import { checkCopies, checkHeaderTemplates } from './headers.ts'
import { checkRouteKeysAsLabels, checkSplitInhibitRules } from './indentation.ts'
import { checkInhibitRules, checkSwappedSeverities } from './inhibit-rules.ts'
import {
  checkEqualIntervals,
  checkLastMinute,
  checkMissedPeriods,
  checkRepeatIntervals,
  checkTimeIntervals,
} from './intervals.ts'
import { checkJsonBodies } from './json-bodies.ts'
import { checkLabelNames } from './label-names.ts'
import { checkMatcherSlips } from './matcher-slips.ts'
import { checkIntervalZones } from './missing-locations.ts'
import { checkMutedWebhooks } from './muted-webhooks.ts'
import { checkReceiversInUse } from './receivers-in-use.ts'
import { checkExchangePasswords, checkRetiredServices } from './retired-services.ts'
import { checkRotationOrder } from './rotation-order.ts'
import { checkRoutes } from './routes.ts'
import { checkIgnoredIntervals, checkLoneShifts, checkShiftGaps } from './shift-gaps.ts'
import { checkRepeatedDefinitions, checkTemplateBranches } from './template-branches.ts'
import { checkEmptyResolved, checkMissingDots, checkTemplates, checkUrlTemplates } from './templates.ts'
import { checkTimedDiscards } from './timed-discards.ts'
import { checkUnusableHeaders, checkUnusableValues } from './unusable-values.ts'
import { checkChannels, checkHiddenSecrets, checkPlaceholders } from './values.ts'

/** The checks that do not look at the file system. */
export const checksOfText: readonly ConfigCheck[] = [
  checkPlaceholders,
  checkHiddenSecrets,
  checkChannels,
  checkTemplates,
  checkReceiversInUse,
  checkFallbacks,
  checkRoutes,
  checkEscalations,
  checkEscalatedHeartbeats,
  checkShiftGaps,
  checkRepeatIntervals,
  checkInhibitRules,
  checkTimeIntervals,
  checkJsonBodies,
  checkUnusableValues,
  checkUnusableHeaders,
  checkCopies,
  checkHeaderTemplates,
  checkRetiredServices,
]

const allChecks: readonly ConfigCheck[] = [...checksOfText, checkFiles, checkTemplatePatterns]

/** The hints that a server logs, too, because their mistakes can hide alerts. */
const loggedHintChecks: readonly ConfigCheck[] = [
  checkLabelNames,
  checkUrlTemplates,
  checkDefaultTemplates,
  checkTimedDiscards,
  checkSplitInhibitRules,
  checkRouteKeysAsLabels,
]

/** The findings of these are guesses, and fail no `--strict`. */
const hintChecks: readonly ConfigCheck[] = [
  ...loggedHintChecks,
  checkCommonValues,
  checkEmptyResolved,
  checkMatcherSlips,
  checkLoneShifts,
  checkIgnoredIntervals,
  checkMembersAsSteps,
  checkRotationOrder,
  checkAcknowledgeLinks,
  checkMissedPeriods,
  checkEqualIntervals,
  checkMissingDots,
  checkTemplateBranches,
  checkRepeatedDefinitions,
  checkSkippedFiles,
  checkIntervalZones,
  checkLastMinute,
  checkSwappedSeverities,
  checkMutedWebhooks,
  checkExchangePasswords,
]

/** The time of these grows much faster than the number of matchers. For bounded parts, only check-config runs them. */
const slowChecks: readonly ConfigCheck[] = [checkRoutes, checkEscalations, checkEscalatedHeartbeats, checkInhibitRules]

/**
 * The findings of the slow checks, which run once for a text. A reload of the same text has the same decoded object.
 */
const slowFindings = new WeakMap<object, Map<ConfigCheck, Promise<readonly Finding[]>>>()

function findOnce(check: ConfigCheck, checked: CheckedConfig): Promise<readonly Finding[]> {
  return slowFindings
    .getOrInsert(checked.decoded, new Map())
    .getOrInsertComputed(check, () => Array.fromAsync(check(checked)))
}

/** Runs checks. Resolves with their findings as warnings, in the order of the checks. */
export async function findWarnings(checked: CheckedConfig, checks = allChecks): Promise<readonly Problem[]> {
  const warnings: Problem[] = []
  // A value is decoded several times if aliases refer to it, or if it is in the overlay.
  const seen = new Set<string>()
  for (const check of [...checks, ...(checked.hasHints ? hintChecks : loggedHintChecks)]) {
    if (checked.isBounded && checked.isForStart && slowChecks.includes(check)) continue
    const isKept = slowChecks.includes(check) && checked.maxWarnings === undefined
    for await (const finding of isKept ? await findOnce(check, checked) : check(checked, warnings)) {
      const key = `${finding.range.start} ${finding.message}`
      if (seen.has(key)) continue
      seen.add(key)
      warnings.push(checked.context.diagnostics.locate(hintChecks.includes(check) ? 'hint' : 'warning', finding))
      if (warnings.length === checked.maxWarnings) return warnings
    }
  }
  return warnings
}
