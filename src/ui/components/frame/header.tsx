// The header: links to the pages with their counts, the state of the connection, and the settings.

import { t } from '@lingui/core/macro'
import { Link } from '@tanstack/react-router'
import { useMemo } from 'react'
import { unsuppressedAlerts } from '../../alerts/unsuppressed-alerts.ts'
import { useGroups, useOperation } from '../../api/queries.ts'
import { formatNumber } from '../../i18n/formats.ts'
import { AccountMenu } from '../../identity/account-menu.tsx'
import { Button } from '../button/button.tsx'
import classes from './header.module.css'
import { LiveIndicator } from './live-indicator.tsx'
import { ProblemBadge } from './problem-badge.tsx'

interface HeaderProps {
  /** Whether the browser has drawn the alerts. The requests for problems wait for that. */
  readonly isPainted: boolean
  readonly onHelp: () => void
}

export function Header({ isPainted, onHelp }: HeaderProps) {
  return (
    <header className={classes.header}>
      <div className={classes.inner}>
        <Link to="/" className={classes.brand}>
          <Logo />
          tocsin
        </Link>
        <nav className={classes.nav} aria-label={t`Pages`}>
          <Link to="/alerts" activeOptions={exactPath}>
            {t`Alerts`} <AlertCount />
          </Link>
          <Link to="/silences" activeOptions={pathWithChildren}>
            {t`Silences`} <SilenceCount />
          </Link>
          {isPainted && <OnCallLink />}
          <Link to="/history" activeOptions={pathWithChildren}>{t`History`}</Link>
          <Link to="/routes" activeOptions={exactPath}>{t`Routes`}</Link>
          <Link to="/status" activeOptions={exactPath}>
            {t`Status`} {isPainted && <ProblemBadge />}
          </Link>
        </nav>
        <div className={classes.settings}>
          <LiveIndicator />
          <Button variant="icon" aria-label={t`Help and settings`} onClick={onHelp}>
            {t`Settings`}
          </Button>
          <AccountMenu />
        </div>
      </div>
    </header>
  )
}

const exactPath = { exact: true, includeSearch: false }
const pathWithChildren = { exact: false, includeSearch: false }

/** A bell, seen from below. */
function Logo() {
  return (
    <svg width="18" height="18" viewBox="0 0 18 18" aria-hidden="true">
      <circle cx="9" cy="9" r="7.5" fill="none" stroke="currentColor" strokeWidth="2" />
      <circle cx="9" cy="9" r="2.5" fill="currentColor" />
    </svg>
  )
}

function OnCallLink() {
  if (useOperation().data?.rotas === undefined) return null
  return <Link to="/on-call" activeOptions={exactPath}>{t`On call`}</Link>
}

/** Counts what the link lists, which is without the suppressed alerts. */
function AlertCount() {
  const { data } = useGroups()
  const count = useMemo(() => data && (data.window?.states.active ?? unsuppressedAlerts(data).length), [data])
  return count === undefined ? null : <span className={classes.count}>{formatNumber(count)}</span>
}

/** Counts what the link lists, which includes the planned silences. */
function SilenceCount() {
  const { data } = useGroups()
  return data === undefined ? null : (
    <span className={classes.count}>{formatNumber(data.activeSilences + (data.pendingSilences ?? 0))}</span>
  )
}
