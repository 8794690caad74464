// The interface of the checks that run after a configuration has been decoded without errors. A check finds what will
// fail or have no effect later. config-checks.ts lists all checks.

import type { Instant } from '../../../model/time/instant.ts'
import type { Problem } from '../../../platform/schema/config-error.ts'
import type { Finding } from '../../../platform/schema/diagnostics.ts'
import type { DecodedConfig } from '../config.ts'

/** A check that compares each route with its siblings lets other work run after so many. */
export const routesPerTurn = 50

/** A decoded configuration with the templates of its files, and the other inputs of the checks. */
export interface CheckedConfig extends DecodedConfig {
  readonly now: Instant
  /** False if the configuration is only checked, maybe on another machine than the one that will use it. */
  readonly isForStart: boolean
  /** True if environment variables were expanded. */
  readonly isExpanded: boolean
  /** The patterns in `templates` that match no file. Absent if the checks must not look at the file system. */
  readonly unmatchedPatterns?: readonly string[]
  /** Whether to look for hints, too. */
  readonly hasHints?: boolean
  /** The checks end after this many warnings. */
  readonly maxWarnings?: number
  /** True for a bounded part, whose authors must not be able to keep a server busy with its checks. */
  readonly isBounded?: boolean
}

/**
 * Yields a finding for each mistake that the check detects. The caller reports them as errors or as warnings.
 * @param reported what the caller has reported so far, including this check's own findings
 */
export type ConfigCheck = (
  checked: CheckedConfig,
  reported?: readonly Problem[],
) => Iterable<Finding> | AsyncIterable<Finding>
