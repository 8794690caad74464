// The invented groups with which the checks render templates.

import type { Struct } from '../../../formats/go/value/value.ts'
import type { AlertStatus } from '../../../model/alert.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { templateDataFromJson } from '../../../platform/template/data-from-json.ts'
import { sampleData } from '../../../platform/template/sample-data.ts'
import { TemplateError } from '../../../platform/template/template-error.ts'

/**
 * Matches errors that the sample data may have caused, and not the template. For example, humanizeDuration fails for an
 * annotation that the sample does not have. Errors of `index` and `slice`, such as an index out of range, count as
 * mistakes in the template. So do swapped arguments of `addDuration`.
 */
const dependsOnData = /error calling (?!index|slice|addDuration: expected)/

/** The template data of an invented group, and the status of this group. */
export interface Sample {
  readonly status: AlertStatus
  readonly data: Struct
}

/** Returns a firing group, and then a resolved one. */
export function samplesAt(now: Instant): readonly Sample[] {
  return (['firing', 'resolved'] as const).map((status) => ({
    status,
    data: templateDataFromJson(sampleData(now, status)),
  }))
}

/**
 * Returns the status of the first sample with which a template fails, and the error. Ignores errors that the sample may
 * have caused.
 */
export function firstFailure(
  samples: readonly Sample[],
  render: (sample: Sample) => unknown,
): { readonly status: AlertStatus; readonly error: TemplateError } | undefined {
  for (const sample of samples) {
    try {
      render(sample)
    } catch (error) {
      if (!(error instanceof TemplateError)) throw error
      if (!dependsOnData.test(error.message)) return { status: sample.status, error }
    }
  }
  return undefined
}
