// The schema of a field in a message attachment. Chat services show the fields as a table with titles and values. Slack
// defined this format, and Mattermost adopted it.

import { member, optional } from '../../platform/schema/field.ts'
import { boolean } from '../../platform/schema/fields/number-fields.ts'
import { object } from '../../platform/schema/fields/object.ts'
import { templateText } from '../../platform/schema/fields/template-fields.ts'

const members = {
  title: member(templateText, 'The title.'),
  value: member(templateText, 'The value.'),
  short: member(optional(boolean), 'Whether the field is short enough to be shown beside another one.'),
} as const

export const attachmentField = object('a field', members, {
  finish(value, report) {
    if (value.title === '') report('title', 'this field has no title', 'Add title.')
    if (value.value === '') report('value', 'this field has no value', 'Add value.')
    return value
  },
})
