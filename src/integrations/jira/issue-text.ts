// The schema of an issue's summary and description. Each of them is a template, or an object with a template and
// `enable_update`.

import { type Field, type Infer, type Member, member, optional } from '../../platform/schema/field.ts'
import { boolean } from '../../platform/schema/fields/number-fields.ts'
import { object } from '../../platform/schema/fields/object.ts'
import { templateText } from '../../platform/schema/fields/template-fields.ts'

function textObject(key: string, initial: string) {
  return object(key, {
    template: member(templateText, 'The text.', { initial }),
    enable_update: member(optional(boolean), 'Whether to update the text of an existing issue. Defaults to true.'),
  })
}

/**
 * A template for the text, and whether later notifications update the text in an existing issue. `enableUpdate`
 * defaults to true.
 */
export type IssueText = Infer<ReturnType<typeof textObject>>

/**
 * Declares the summary or the description.
 * @param initial the default template, which also applies to an object without `template`
 */
export function issueText(key: string, documentation: string, initial: string): Member<IssueText> {
  const objectField = textObject(key, initial)
  const field: Field<IssueText> = {
    ...objectField,
    shape: { type: 'either', fields: [templateText, objectField] },
    decode(node, context) {
      if (node.kind !== 'scalar') return objectField.decode(node, context)
      return { template: templateText.decode(node, context), enableUpdate: undefined }
    },
  }
  return member(field, documentation, { initial: { template: initial, enableUpdate: undefined } })
}
