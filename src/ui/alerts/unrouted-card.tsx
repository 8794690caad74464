// The alerts that no route has taken, in the report and in the result of a simulation.

import { t } from '@lingui/core/macro'
import type { ReactNode } from 'react'
import type { WireUnrouted } from '../../features/simulation/schema.ts'
import { cardRow, TitledCard } from '../components/card/titled-card.tsx'
import { useFirstRows } from '../components/card/use-first-rows.tsx'
import { withBreaks } from '../components/text/with-breaks.tsx'
import { ShortTime } from '../components/time/times.tsx'
import { alertCountText, moreText } from '../i18n/terms.ts'
import { LabelTags } from './line-labels.tsx'

interface UnroutedCardProps {
  readonly title: string
  readonly unrouted: WireUnrouted
  /** Returns the end of a row. */
  readonly linkOf?: (labels: Readonly<Record<string, string>>) => ReactNode
}

export function UnroutedCard({ title, unrouted: { count, groups }, linkOf }: UnroutedCardProps) {
  const [rows, more] = useFirstRows(groups, 5)
  if (count === 0) return null
  const unlisted = count - groups.reduce((sum, group) => sum + group.count, 0)
  return (
    <TitledCard
      title={title}
      note={t`No route with a receiver matches these labels, and the root route has no integrations.`}
      severity="critical"
    >
      {rows.map(({ alertname, labels, count, firings, lastAt }) => (
        <p key={JSON.stringify([alertname, labels])} className={cardRow}>
          <strong>{withBreaks(alertname) || t`Unnamed alert`}</strong>{' '}
          <LabelTags
            labels={Object.entries(labels).map(([name, value]) => ({
              name,
              value,
              short: value || '""',
              isNameOptional: false,
            }))}
          />{' '}
          <span className="quiet">
            {alertCountText(count)} · {t`Firings: ${firings}`} · <ShortTime at={lastAt} />
          </span>{' '}
          {linkOf?.({ alertname, ...labels })}
        </p>
      ))}
      {more || (unlisted > 0 && <p className={cardRow}>{moreText(unlisted)}</p>)}
    </TitledCard>
  )
}
