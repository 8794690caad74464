// Says which matchers keep similar alerts out of a silence, and offers to remove them.

import { plural, t } from '@lingui/core/macro'
import { Button } from '../../components/button/button.tsx'
import { formatList } from '../../i18n/formats.ts'
import { replaceChips } from './draft.ts'
import classes from './preview-panel.module.css'
import type { DraftState } from './use-draft.ts'

export function ExclusionWarning({ draftState: { draft, preview, change } }: { readonly draftState: DraftState }) {
  if (preview.excluding === undefined) return null
  const { matchers, count } = preview.excluding
  const texts = formatList(matchers.map(String))
  const names = formatList(matchers.map(({ name }) => name))
  const remove = (): void =>
    change(replaceChips(draft, (chip) => (matchers.some((each) => each === chip.matcher) ? [] : [chip])))
  return (
    <p className={classes.warning}>
      {count === 0
        ? t`Future alerts are silenced only if they have the same ${names}, which looks like the ID of a single object.`
        : plural(count, {
            one: `# similar alert is not silenced because of ${texts}.`,
            other: `# similar alerts are not silenced because of ${texts}.`,
          })}{' '}
      <Button onClick={remove}>{t`Remove ${names}`}</Button>
    </p>
  )
}
