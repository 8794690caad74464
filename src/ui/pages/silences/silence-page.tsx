// The page of a single silence. Its URL is for links in chats and notifications.

import { t } from '@lingui/core/macro'
import { Link, useParams } from '@tanstack/react-router'
import { useMemo } from 'react'
import { formatMatchers } from '../../../model/matchers/matcher.ts'
import { useAllGroups } from '../../api/queries.ts'
import { AlertSummaryList } from '../../components/alert-summary-list/alert-summary-list.tsx'
import { Button, buttonClass } from '../../components/button/button.tsx'
import { Fact } from '../../components/fact-list/fact-list.tsx'
import { PageTitle } from '../../components/frame/page-title.tsx'
import { alertCountText } from '../../i18n/terms.ts'
import { useMaySilence } from '../../identity/use-identity.ts'
import { matcherInWords, suggestedHosts } from '../../silences/host-words.ts'
import { SilenceComment } from '../../silences/silence-comment.tsx'
import { SilenceNotFound } from '../../silences/silence-not-found.tsx'
import { SuccessorLink } from '../../silences/successor-link.tsx'
import { ExtendMenu } from './list/extend-menu.tsx'
import { SilenceDetails } from './list/silence-details.tsx'
import { TimeLeft } from './list/time-left.tsx'
import { alertsOf, type SilenceItem, stateAt } from './model/silence-item.ts'
import type { SilenceState } from './model/silences-view.ts'
import { useSilenceActions } from './model/use-silence-actions.ts'
import { useSilenceItems, useStateTime } from './model/use-silence-items.ts'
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
  const all = useAllGroups().data?.alerts
  const alerts = useMemo(() => alertsOf(item, state, all ?? []), [item, state, all])
  const maySilence = useMaySilence()
  return (
    <>
      <PageTitle>{titles[state]}</PageTitle>
      {state === 'expired' && <SuccessorLink id={id} />}
      <div className={classes.summary}>
        <TimeLeft item={item} />
        <Link to="/silences" search={state === 'expired' ? { state: [state] } : {}}>{t`All silences`}</Link>
      </div>
      <SilenceDetails item={item} hasMatchers actions={maySilence && <Actions item={item} state={state} />}>
        {item.matchers.filter(suggestedHosts).map((matcher) => (
          <Fact key={String(matcher)} name={t`Hosts`}>
            {matcherInWords(matcher, Number.POSITIVE_INFINITY)}
          </Fact>
        ))}
        <Fact name={t`Comment`}>
          <SilenceComment text={item.silence.comment} />
        </Fact>
        <Fact name={t`Creator`}>{item.silence.createdBy}</Fact>
        {state !== 'expired' && (
          <Fact name={state === 'active' ? t`Silenced` : t`Matching`}>
            {alerts.length === 0 ? t`no alerts` : alertCountText(alerts.length)}{' '}
            <Link
              to="/alerts"
              search={{ filter: [formatMatchers(item.matchers)], silenced: ['true'] }}
            >{t`Show alerts`}</Link>
          </Fact>
        )}
      </SilenceDetails>
      {state === 'active' && alerts.length > 0 && (
        <section aria-label={t`Silenced alerts`}>
          <h2 className={classes.heading}>{t`Silenced alerts`}</h2>
          <AlertSummaryList alerts={alerts} />
        </section>
      )}
      {state !== 'pending' && <MutedAlerts silenceId={id} />}
    </>
  )
}

function Actions({ item, state }: { readonly item: SilenceItem; readonly state: SilenceState }) {
  const { extend, expire } = useSilenceActions()
  const isLive = state !== 'expired'
  return (
    <>
      {isLive && (
        <ExtendMenu items={[item]} label={t`Extend`} variant="primary" onExtend={(by) => void extend([item], by)} />
      )}
      <Link className={buttonClass()} to="/silences/$silenceId/edit" params={{ silenceId: item.silence.id }}>
        {isLive ? t`Edit` : t`Recreate`}
      </Link>
      {isLive && <Button onClick={() => void expire([item])}>{t`Expire now`}</Button>}
    </>
  )
}
