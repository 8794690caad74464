// Shows the state of an alert as an icon and a word. The icons differ in shape, so they need no colours.

import { capitalized } from '../../i18n/formats.ts'
import { alertStateNames } from '../../i18n/terms.ts'
import type { AlertState } from './alerts-view.ts'
import classes from './state-badge.module.css'

interface StateBadgeProps {
  readonly state: AlertState
  readonly beginsSentence?: boolean
}

export function StateBadge({ state, beginsSentence = false }: StateBadgeProps) {
  return (
    <span className={classes.badge}>
      <StateIcon state={state} />
      {beginsSentence ? capitalized(alertStateNames[state]) : alertStateNames[state]}
    </span>
  )
}

/** The icon alone, for places that already show the word. */
function StateIcon({ state }: { readonly state: AlertState }) {
  return (
    <svg className={classes.icon} width="12" height="12" viewBox="0 0 12 12" aria-hidden="true">
      {shapes[state]}
    </svg>
  )
}

const outline = { fill: 'none', stroke: 'currentColor', strokeWidth: 1.5 } as const

const shapes = {
  active: <circle cx="6" cy="6" r="4" fill="currentColor" />,
  silenced: (
    <>
      <circle cx="6" cy="6" r="4.5" {...outline} />
      <path d="M3 9 9 3" {...outline} />
    </>
  ),
  inhibited: <path d="M6 1 11 6 6 11 1 6Z" {...outline} />,
  muted: <path d="M8.5 1.5a4.8 4.8 0 1 0 2 7A4 4 0 0 1 8.5 1.5Z" {...outline} />,
} as const
