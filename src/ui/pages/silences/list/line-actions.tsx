// The actions for one silence in the list. Wide screens show them as buttons, and narrow screens as a menu.

import { t } from '@lingui/core/macro'
import { Link } from '@tanstack/react-router'
import { Button, buttonClass } from '../../../components/button/button.tsx'
import { MenuButton, MenuItem } from '../../../components/menu/menu.tsx'
import { useMaySilence } from '../../../identity/use-identity.ts'
import type { SilenceItem } from '../model/silence-item.ts'
import type { SilenceState } from '../model/silences-view.ts'
import type { SilenceActions } from '../model/use-silence-actions.ts'
import { ExtendItems, ExtendMenu } from './extend-menu.tsx'

interface LineActionsProps {
  readonly item: SilenceItem
  readonly state: SilenceState
  readonly actions: SilenceActions
}

export function LineActions({ item, state, actions }: LineActionsProps) {
  if (!useMaySilence()) return null
  const name = item.matchers.join(', ')
  const editText = state === 'expired' ? t`Recreate` : t`Edit`
  return (
    <>
      {state !== 'expired' && (
        <ExtendMenu
          items={[item]}
          label={t`Extend ${name}`}
          onExtend={(extension) => void actions.extend([item], extension)}
        />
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
    </>
  )
}

export function LineActionsMenu({ item, state, actions }: LineActionsProps) {
  if (!useMaySilence()) return null
  return (
    <MenuButton label={t`Actions for ${item.matchers.join(', ')}`} button="⋯" variant="icon">
      {state !== 'expired' && (
        <ExtendItems items={[item]} onExtend={(extension) => void actions.extend([item], extension)} />
      )}
      <MenuItem href={`#/silences/${item.silence.id}/edit`}>{state === 'expired' ? t`Recreate` : t`Edit`}</MenuItem>
      {state !== 'expired' && <MenuItem onAction={() => void actions.expire([item])}>{t`Expire`}</MenuItem>}
    </MenuButton>
  )
}
