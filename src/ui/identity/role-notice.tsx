// Says in the silence form that the user's role does not allow the silence, before the server has to.

import { t } from '@lingui/core/macro'
import { implies } from '../../api/identity/silences/implies.ts'
import { Button } from '../components/button/button.tsx'
import { addChip, type Chip, matchersOf, parseFilters } from '../filter/chip.ts'
import classes from './role-notice.module.css'
import { useIdentity } from './use-identity.ts'

interface RoleNoticeProps {
  readonly chips: readonly Chip[]
  readonly onChange: (chips: readonly Chip[]) => void
}

export function RoleNotice({ chips, onChange }: RoleNoticeProps) {
  const identity = useIdentity()
  if (identity?.role === 'viewer')
    return <p className={classes.notice}>{t`Viewers cannot save silences. Ask an admin for the role silencer.`}</p>
  const bounds = identity?.bounds?.map(({ matchers }) => ({
    text: matchers.join(', '),
    needed: parseFilters(matchers),
  }))
  if (bounds === undefined || bounds.some(({ needed }) => implies(matchersOf(chips), matchersOf(needed)))) return null
  return (
    <p className={classes.notice}>
      {t`You may silence only some alerts.`}
      {bounds.map(({ text, needed }) => (
        <Button key={text} onClick={() => onChange(needed.reduce(addChip, chips))}>{t`Restrict to ${text}`}</Button>
      ))}
    </p>
  )
}
