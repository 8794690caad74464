// The actions for one silence in the list. Wide screens show them as buttons, and narrow screens as a menu.

import { t } from '@lingui/core/macro'
import { Link } from '@tanstack/react-router'
import { Button, buttonClass } from '../../../components/button/button.tsx'
import { MenuButton, MenuItem } from '../../../components/menu/menu.tsx'
import { useMaySilence } from '../../../identity/use-identity.ts'
import { extensions, extensionText } from '../model/extension.ts'
import type { SilenceItem } from '../model/silence-item.ts'
import type { SilenceState } from '../model/silences-view.ts'
import type { SilenceActions } from '../model/use-silence-actions.ts'
import classes from './line-actions.module.css'

interface LineActionsProps {
  readonly item: SilenceItem
  readonly state: SilenceState
  readonly actions: SilenceActions
}

export function LineActions({ item, state, actions }: LineActionsProps) {
  if (!useMaySilence()) return <span className={classes.actions} />
  const name = item.matchers.join(', ')
  const editText = state === 'expired' ? t`Recreate` : t`Edit`
  return (
    <span className={classes.actions}>
      {state !== 'expired' && (
        <MenuButton
          label={t`Extend ${name}`}
          button={
            <>
              {t`Extend`} {arrow}
            </>
          }
        >
          {extensions.map((extension) => (
            <MenuItem key={extension} onAction={() => void actions.extend([item], extension)}>
              {extensionText[extension]}
            </MenuItem>
          ))}
        </MenuButton>
      )}
      <Link
        className={buttonClass('text')}
        to="/silences/$silenceId/edit"
        params={{ silenceId: item.silence.id }}
        aria-label={`${editText} ${name}`}
      >
        {editText}
      </Link>
      {state !== 'expired' && (
        <Button
          variant="text"
          aria-label={t`Expire ${name}`}
          onClick={() => void actions.expire([item])}
        >{t`Expire`}</Button>
      )}
    </span>
  )
}

const arrow = <span aria-hidden="true">▾</span>

export function LineActionsMenu({ item, state, actions }: LineActionsProps) {
  if (!useMaySilence()) return <span className={classes.menu} />
  return (
    <span className={classes.menu}>
      <MenuButton label={t`Actions for ${item.matchers.join(', ')}`} button="⋯" variant="icon">
        {state !== 'expired' &&
          extensions.map((extension) => (
            <MenuItem key={extension} onAction={() => void actions.extend([item], extension)}>
              {t`Extend ${extensionText[extension]}`}
            </MenuItem>
          ))}
        <MenuItem href={`#/silences/${item.silence.id}/edit`}>{state === 'expired' ? t`Recreate` : t`Edit`}</MenuItem>
        {state !== 'expired' && <MenuItem onAction={() => void actions.expire([item])}>{t`Expire`}</MenuItem>}
      </MenuButton>
    </span>
  )
}
