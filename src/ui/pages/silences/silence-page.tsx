// The page of a single silence. Its URL is for links in chats and notifications.

import { t } from '@lingui/core/macro'
import { Link, useParams } from '@tanstack/react-router'
import { useMemo } from 'react'
import { useAllGroups } from '../../api/queries.ts'
import { AlertSummaryList } from '../../components/alert-summary-list/alert-summary-list.tsx'
import { PageTitle } from '../../components/frame/page-title.tsx'
import { SilenceNotFound } from '../../silences/silence-not-found.tsx'
import { SuccessorLink } from '../../silences/successor-link.tsx'
import { SilenceDetails } from './list/silence-details.tsx'
import { TimeLeft } from './list/time-left.tsx'
import { type SilenceItem, stateAt } from './model/silence-item.ts'
import { useSilenceActions } from './model/use-silence-actions.ts'
import { useAlertCounts, useSilenceItems, useStateTime } from './model/use-silence-items.ts'
import { MutedAlerts } from './muted-alerts.tsx'
import classes from './silence-page.module.css'

export function SilencePage() {
  const { silenceId = '' } = useParams({ strict: false })
  const items = useSilenceItems()
  const item = items?.find(({ silence }) => silence.id === silenceId)
  if (items === undefined) return <PageTitle>{t`Silence`}</PageTitle>
  if (item === undefined)
    return (
      <>
        <SilenceNotFound />
        <SuccessorLink id={silenceId} />
      </>
    )
  return <SilenceView item={item} />
}

const titles = { active: t`Active silence`, pending: t`Pending silence`, expired: t`Expired silence` }

function SilenceView({ item }: { readonly item: SilenceItem }) {
  const { id } = item.silence
  const state = stateAt(item, useStateTime(useMemo(() => [item], [item])))
  const alertCounts = useAlertCounts()
  const actions = useSilenceActions()
  return (
    <>
      <PageTitle>{titles[state]}</PageTitle>
      {state === 'expired' && <SuccessorLink id={id} />}
      <div className={classes.summary}>
        <TimeLeft item={item} />
        <Link to="/silences" search={state === 'active' ? {} : { state: [state] }}>{t`All silences`}</Link>
      </div>
      <SilenceDetails item={item} state={state} count={alertCounts.get(id) ?? 0} actions={actions} />
      {state === 'active' && <SilencedAlerts id={id} />}
      {state !== 'pending' && <MutedAlerts silenceId={id} />}
    </>
  )
}

function SilencedAlerts({ id }: { readonly id: string }) {
  const { data } = useAllGroups()
  const alerts = useMemo(() => (data?.alerts ?? []).filter(({ status }) => status.silencedBy.includes(id)), [data, id])
  if (alerts.length === 0) return null
  return (
    <section aria-label={t`Silenced alerts`}>
      <h2 className={classes.heading}>{t`Silenced alerts`}</h2>
      <AlertSummaryList alerts={alerts} />
    </section>
  )
}
