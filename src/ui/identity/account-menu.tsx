// The user's name and role in the header, and the logout. Absent if the server does not identify its users.

import { t } from '@lingui/core/macro'
import type { WireLogout } from '../../api/tocsin/schema.ts'
import { MenuButton, MenuItem, MenuSection } from '../components/menu/menu.tsx'
import { useServices } from '../services.tsx'
import classes from './account-menu.module.css'
import { useIdentity } from './use-identity.ts'

const roleNames = { viewer: t`viewer`, silencer: t`silencer`, admin: t`admin` }

export function AccountMenu() {
  const { client, toasts } = useServices()
  const identity = useIdentity()
  if (identity?.name === undefined) return null
  const { name, role, csrfToken } = identity
  const signOut = (): void =>
    void client.request<WireLogout>('-/logout', { method: 'POST' }).then(
      (next) => location.assign(next.location),
      ({ message }: Error) => toasts.failed(t`Could not sign out: ${message}`),
    )
  const initial = <span className={classes.initial}>{[...name][0]}</span>
  return (
    <MenuButton label={t`Signed in as ${name}`} button={initial} variant="icon">
      <MenuSection heading={`${name} · ${roleNames[role]}`}>
        <MenuItem href={`#/silences?${new URLSearchParams({ creator: name })}`}>{t`My silences`}</MenuItem>
        {/* Passwords, certificates and proxies have no session that Tocsin could end. */}
        {csrfToken !== undefined && <MenuItem onAction={signOut}>{t`Sign out`}</MenuItem>}
      </MenuSection>
    </MenuButton>
  )
}
