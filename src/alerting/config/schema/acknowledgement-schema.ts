// The schema of `acknowledgement_defaults` in the configuration file, which Alertmanager does not have.

import { member } from '../../../platform/schema/field.ts'
import { object } from '../../../platform/schema/fields/object.ts'
import { duration } from '../../../platform/schema/fields/text-fields.ts'

export const acknowledgementDefaults = object('acknowledgement_defaults', {
  duration: member(
    duration,
    'How long an acknowledgement lasts if its author sets no end time. By default, it lasts until the alert resolves.',
  ),
})
