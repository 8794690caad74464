// Who is on call now and in the coming weeks, and the overrides. It is made for a phone.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { useState } from 'react'
import type { WireOverride, WireShift } from '../../../features/rotas/schema.ts'
import { failureText } from '../../api/failure-text.ts'
import { useOperation } from '../../api/queries.ts'
import { Button } from '../../components/button/button.tsx'
import { CopyButton } from '../../components/button/copy-button.tsx'
import card from '../../components/card/card.module.css'
import { cardBody, cardRow, TitledCard } from '../../components/card/titled-card.tsx'
import { FieldError } from '../../components/field/field-error.tsx'
import { PageTitle } from '../../components/frame/page-title.tsx'
import { formatDate } from '../../components/time/format-time.ts'
import { useNow } from '../../components/time/times.tsx'
import { useMaySilence } from '../../identity/use-identity.ts'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import { type CalendarDay, dayAfter } from '../calendar/calendar-days.ts'
import classes from './on-call-page.module.css'
import { OpenAlerts } from './open-alerts.tsx'
import { relatedOverrides } from './related-overrides.ts'
import { ShiftChart } from './shift-chart.tsx'
import { Period, ShiftTime } from './shift-times.tsx'
import { TakeOverDialog } from './take-over-dialog.tsx'
import { useColleagues, useOverrideChanges, useOverrides, useReplaced, useShifts } from './use-shifts.ts'

const weeksShown = 6
/** The list of later shifts reaches further than the picture, because holidays are planned early. */
const weeksListed = 27
const maxListed = 60

export function OnCallPage() {
  const zone = useObservable(useServices().settings.timeZone)
  const today = formatDate(useNow(), zone)
  const sinceMonday = (new Date(today).getUTCDay() + 6) % 7
  const mondayOf = (week: number): CalendarDay => dayAfter(today, week * 7 - sinceMonday, zone)
  const weeks = Array.from({ length: weeksShown }, (_, week) => mondayOf(week))
  const period = { from: mondayOf(0).start, to: mondayOf(weeksShown).start }
  // A response has a limited number of shifts. If they last five minutes, those since Monday do not reach the present.
  const { data: shifts, error } = useShifts(undefined, mondayOf(weeksListed).start)
  const { data: ofWeek = [] } = useShifts(period.from, mondayOf(1).start)
  const { data: operation, error: operationError } = useOperation()
  const failure = error ?? operationError
  return (
    <>
      <PageTitle>{t`On call`}</PageTitle>
      <FieldError text={failure === null ? undefined : t`The shifts could not be loaded: ${failure.message}`} />
      {operation !== undefined && operation.rotas === undefined && (
        <p className="quiet">{t`No rotas are configured. Add the rota key to a receiver to see who is on call.`}</p>
      )}
      <div className={`${card.ground} ${classes.rotas}`}>
        {operation?.rotas?.map(({ name, members, outOfBounds = false }) => {
          const own = shifts?.filter(({ rota }) => rota === name) ?? []
          const past = ofWeek.filter(({ rota, startsAt }) => rota === name && startsAt < (own[0]?.startsAt ?? ''))
          return (
            <Rota key={name} name={name} shifts={own} isOutOfBounds={outOfBounds}>
              <ShiftChart
                shifts={[...past, ...own].filter(({ startsAt }) => Date.parse(startsAt) < period.to)}
                members={members}
                weeks={weeks}
                {...period}
              />
            </Rota>
          )
        })}
      </div>
      <Overrides />
    </>
  )
}

interface RotaProps {
  readonly name: string
  readonly shifts: readonly WireShift[]
  readonly isOutOfBounds: boolean
  readonly children: React.ReactNode
}

function Rota({ name, shifts, isOutOfBounds, children: chart }: RotaProps) {
  const { client, clock } = useServices()
  // Renders again every second. Its value may be two seconds old, and so before the start of a new override.
  useNow()
  const mayOverride = useMaySilence() && !isOutOfBounds
  const colleaguesOf = useColleagues()
  const replacedIn = useReplaced()
  const mayReplace = (shift: WireShift): boolean => mayOverride && colleaguesOf(replacedIn(shift)).length > 0
  const [chosen, choose] = useState<WireShift>()
  // The page only estimates the server's time, so a shift counts as over a second early.
  const [current, ...later] = shifts.filter(({ endsAt }) => Date.parse(endsAt) >= clock.now() + 1000)
  if (current === undefined) return null
  const calendar = `api/tocsin/v1/shifts?${new URLSearchParams({ receiver: name, format: 'ics' })}`
  return (
    <TitledCard title={name}>
      <div className={cardBody}>
        <div className={classes.current}>
          <p>
            <strong>{current.receiver}</strong> <Replacing {...current} />
            {/* Without a later shift, the end is only that of the list. */}
            {later[0] && (
              <span className={classes.period}>
                <Trans>
                  until <ShiftTime at={current.endsAt} />
                </Trans>
                <span className="quiet"> · {t`then ${later[0].receiver}`}</span>
              </span>
            )}
          </p>
          {mayReplace(current) && <Button onClick={() => choose(current)}>{t`Take over`}</Button>}
        </div>
      </div>
      <OpenAlerts rota={name} />
      <div className={cardRow}>{chart}</div>
      <details className={`${cardRow} ${classes.later}`}>
        <summary>{t`Later shifts`}</summary>
        <ul className={classes.list}>
          {later.slice(0, maxListed).map((shift) => (
            <li key={shift.startsAt}>
              <span>
                <strong>{shift.receiver}</strong> <Replacing {...shift} /> <Period {...shift} />
              </span>
              {mayReplace(shift) && <Button variant="text" onClick={() => choose(shift)}>{t`Replace`}</Button>}
            </li>
          ))}
        </ul>
        <CopyButton text={() => String(client.urlOf(calendar))}>{t`Copy the link to its calendar`}</CopyButton>
      </details>
      {chosen && <TakeOverDialog shift={chosen} later={later} onClose={() => choose(undefined)} />}
    </TitledCard>
  )
}

function Replacing({ insteadOf }: WireShift) {
  return insteadOf === undefined ? null : <span className="quiet">{t`instead of ${insteadOf}`}</span>
}

function Overrides() {
  const { toasts } = useServices()
  const { data: overrides = [], error } = useOverrides()
  const { remove } = useOverrideChanges()
  const mayOverride = useMaySilence()
  if (overrides.length === 0)
    return <FieldError text={error === null ? undefined : t`The overrides could not be loaded: ${error.message}`} />
  const end = (override: WireOverride): void => {
    const { id, by, receiver } = override
    const others = relatedOverrides([override], overrides).map(
      ({ by, receiver }) => `${by} ${t`instead of ${receiver}`}`,
    )
    const rest = [...new Set(others)].join(', ')
    remove(id).then(
      (isRemoved) => {
        const text = isRemoved
          ? t`Removed the override: ${by} instead of ${receiver}.`
          : t`The override had already ended: ${by} instead of ${receiver}.`
        toasts.done(rest === '' ? text : t`${text} Still in force: ${rest}.`)
      },
      (error) => toasts.failed(failureText(error)),
    )
  }
  return (
    <TitledCard title={t`Overrides`}>
      <ul className={classes.list}>
        {overrides.map((override) => {
          const { id, by, receiver, createdBy, comment, rotas, formerRotas, excludedRotas, problem } = override
          return (
            <li key={id} className={cardRow}>
              <span>
                <strong>{by}</strong> {t`instead of ${receiver}`}{' '}
                <span className="quiet">
                  {t`entered by ${createdBy}`}
                  {comment && `: ${comment}`}
                </span>
                <Period {...override} />
                {rotas?.length === 0 && excludedRotas === undefined && (
                  <strong className={classes.problem}>{t`${receiver} has no shift in this period.`}</strong>
                )}
                {formerRotas?.map((rota) => (
                  <strong
                    key={rota}
                    className={classes.problem}
                  >{t`It was created for a shift in ${rota} that has since moved.`}</strong>
                ))}
                {problem === undefined &&
                  excludedRotas?.map((rota) => (
                    <strong
                      key={rota}
                      className={classes.problem}
                    >{t`It does not apply in ${rota}, which is outside its creator's bounds.`}</strong>
                  ))}
                {problem !== undefined && <strong className={classes.problem}>{t`No effect: ${problem}`}</strong>}
              </span>
              {mayOverride && !override.outOfBounds && (
                <Button variant="text" onClick={() => end(override)}>{t`Remove`}</Button>
              )}
            </li>
          )
        })}
      </ul>
    </TitledCard>
  )
}
