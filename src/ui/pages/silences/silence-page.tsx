// The page of a single silence. Its URL is for links in chats and notifications.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { Link, useParams } from '@tanstack/react-router'
import { useMemo } from 'react'
import { formatMatchers } from '../../../model/matchers/matcher.ts'
import { creatorText } from '../../../model/silence-names.ts'
import { useAllGroups } from '../../api/queries.ts'
import { AlertSummaryList } from '../../components/alert-summary-list/alert-summary-list.tsx'
import { Button, buttonClass } from '../../components/button/button.tsx'
import card from '../../components/card/card.module.css'
import { cardRow, TitledCard } from '../../components/card/titled-card.tsx'
import { PageTitle } from '../../components/frame/page-title.tsx'
import { ShortTime } from '../../components/time/times.tsx'
import { capitalized, formatNumber } from '../../i18n/formats.ts'
import { silenceStateNames } from '../../i18n/terms.ts'
import { useMaySilence } from '../../identity/use-identity.ts'
import { SilenceComment } from '../../silences/silence-comment.tsx'
import { SilenceNotFound } from '../../silences/silence-not-found.tsx'
import { SuccessorLink } from '../../silences/successor-link.tsx'
import { ExtendMenu } from './list/extend-menu.tsx'
import { TimeLeft } from './list/time-left.tsx'
import { MatchersCard } from './matchers-card.tsx'
import { alertsOf, type SilenceItem, stateAt } from './model/silence-item.ts'
import type { SilenceState } from './model/silences-view.ts'
import { useSilenceActions } from './model/use-silence-actions.ts'
import { useSilenceItems, useStateTime } from './model/use-silence-items.ts'
import { MutedAlerts } from './muted-alerts.tsx'
import classes from './silence-page.module.css'

const plainTitle = t({ message: 'Silence', context: 'title of the page of a silence' })

export function SilencePage() {
  const { silenceId = '' } = useParams({ strict: false })
  const items = useSilenceItems()
  const item = items?.find(({ silence }) => silence.id === silenceId)
  if (items === undefined) return <PageTitle>{plainTitle}</PageTitle>
  if (item === undefined)
    return (
      <>
        <SilenceNotFound />
        <SuccessorLink key={silenceId} id={silenceId} />
      </>
    )
  return <SilenceView item={item} />
}

/** A comment of one line, with at most this many characters, is the title. */
const maxTitleLength = 80

/** An alert that a silence only matches may be in any state. */
const otherStates = { inhibited: ['true'], muted: ['true'] }

function SilenceView({ item }: { readonly item: SilenceItem }) {
  const { id, endsAt } = item.silence
  const createdBy = creatorText(item.silence)
  const state = stateAt(item, useStateTime(useMemo(() => [item], [item])))
  const all = useAllGroups().data?.alerts
  const alerts = useMemo(() => alertsOf(item, state, all ?? []), [item, state, all])
  const isSilenced = state === 'active' && item.receivers.length === 0
  const maySilence = useMaySilence()
  const comment = item.silence.comment.trim()
  const isTitle = comment !== '' && !comment.includes('\n') && [...comment].length <= maxTitleLength
  return (
    <div className={card.ground}>
      <Link to="/silences" search={state === 'expired' ? { state: [state] } : {}} className={classes.back}>
        <span aria-hidden>← </span>
        {t`All silences`}
      </Link>
      <div className={classes.top}>
        {isTitle ? (
          <PageTitle linked={<SilenceComment text={comment} />}>{comment}</PageTitle>
        ) : (
          <PageTitle>{plainTitle}</PageTitle>
        )}
        <span className={classes.state} data-state={state}>
          {capitalized(silenceStateNames[state])}
        </span>
        <p className="quiet">
          <TimeLeft item={item} />
          {state === 'active' && (
            <>
              {' · '}
              <Trans>
                ends <ShortTime at={endsAt} />
              </Trans>
            </>
          )}
          {createdBy !== '' && ` · ${t`created by ${createdBy}`}`}
        </p>
        <div className={classes.actions}>{maySilence && <Actions item={item} state={state} />}</div>
      </div>
      <SuccessorLink key={id} id={id} />
      <MatchersCard item={item} />
      {comment !== '' && !isTitle && (
        <TitledCard title={t`Comment`}>
          <p className={`${cardRow} ${classes.comment}`}>
            <SilenceComment text={comment} />
          </p>
        </TitledCard>
      )}
      {state !== 'expired' && (
        <TitledCard
          title={isSilenced ? t`Silenced now` : t`Matching now`}
          note={all && formatNumber(alerts.length)}
          actions={
            // The filter of the Alerts page has only one set of matchers.
            item.alternatives.length === 0 && (
              <Link
                className={buttonClass('text')}
                to="/alerts"
                search={{
                  filter: [formatMatchers(item.matchers)],
                  silenced: ['true'],
                  ...(!isSilenced && otherStates),
                }}
              >{t`Show in Alerts`}</Link>
            )
          }
        >
          <AlertSummaryList alerts={alerts} />
        </TitledCard>
      )}
      {state !== 'pending' && <MutedAlerts item={item} />}
    </div>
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
      {isLive && <Button onClick={({ detail }) => detail < 2 && void expire([item])}>{t`Expire now`}</Button>}
    </>
  )
}
