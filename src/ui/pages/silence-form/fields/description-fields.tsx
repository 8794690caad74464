// The fields that the forms of silences and of schedules end with: creator, comment, options and annotations.

import { t } from '@lingui/core/macro'
import { TextField } from '../../../components/field/text-field.tsx'
import { useIdentity } from '../../../identity/use-identity.ts'
import { AnnotationsField } from '../annotations-field.tsx'
import type { DraftErrors, SilenceDraft } from '../draft.ts'
import { isOption, OptionsField } from './options-field.tsx'

interface DescriptionFieldsProps {
  readonly draft: SilenceDraft
  readonly errors: DraftErrors
  readonly onChange: (change: Partial<SilenceDraft>) => void
}

export function DescriptionFields({ draft, errors, onChange }: DescriptionFieldsProps) {
  const isIdentified = useIdentity()?.name !== undefined
  const options = draft.annotations.filter(isOption)
  const others = draft.annotations.filter((annotation) => !isOption(annotation))
  return (
    <>
      <TextField
        label={t`Creator`}
        value={draft.creator}
        onChange={(creator) => onChange({ creator })}
        autoComplete="username"
        isReadOnly={isIdentified}
      />
      <TextField label={t`Comment`} value={draft.comment} onChange={(comment) => onChange({ comment })} isMultiline />
      <AnnotationsField
        annotations={others}
        onChange={(changed) => onChange({ annotations: [...changed, ...options] })}
        error={errors.annotations}
      />
      <OptionsField options={options} onChange={(changed) => onChange({ annotations: [...others, ...changed] })} />
    </>
  )
}
