// Says in the silence form that the user's role does not allow the silence, before the server has to.

import { t } from '@lingui/core/macro'
import { implies } from '../../model/matchers/implies.ts'
import { Button } from '../components/button/button.tsx'
import { type Chip, matchersOf, parseFilters } from '../filter/chip.ts'
import classes from './role-notice.module.css'
import { useIdentity } from './use-identity.ts'

interface RoleNoticeProps {
  /** The matchers of each silence. */
  readonly silences: readonly (readonly Chip[])[]
  /** Adds matchers to all of them. */
  readonly onRestrict: (needed: readonly Chip[]) => void
}

export function RoleNotice({ silences, onRestrict }: RoleNoticeProps) {
  const identity = useIdentity()
  if (identity?.role === 'viewer')
    return <p className={classes.notice}>{t`Viewers cannot save silences. Ask an admin for the silencer role.`}</p>
  const bounds = identity?.bounds?.map(({ matchers }) => ({
    text: matchers.join(', '),
    needed: parseFilters(matchers),
  }))
  const isAllowed = (chips: readonly Chip[]) =>
    bounds?.some(({ needed }) => implies(matchersOf(chips), matchersOf(needed)))
  if (bounds === undefined || silences.every(isAllowed)) return null
  return (
    <p className={classes.notice}>
      {t`You are only allowed to silence certain alerts.`}
      {bounds.map(({ text, needed }) => (
        <Button key={text} onClick={() => onRestrict(needed)}>{t`Restrict to ${text}`}</Button>
      ))}
    </p>
  )
}
