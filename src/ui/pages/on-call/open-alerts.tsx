// What is open in a rota, for whoever takes it over.

import { plural, t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { WireHandover } from '../../../features/rotas/schema.ts'
import { nameText } from '../../../model/labels/name-summary.ts'
import { Matcher } from '../../../model/matchers/matcher.ts'
import type { QueryName } from '../../api/query-names.ts'
import { cardRow } from '../../components/card/titled-card.tsx'
import { FieldError } from '../../components/field/field-error.tsx'
import { ShortTime } from '../../components/time/times.tsx'
import { moreText } from '../../i18n/terms.ts'
import { useServices } from '../../services.tsx'
import classes from './on-call-page.module.css'

export function OpenAlerts({ rota }: { readonly rota: string }) {
  const { client } = useServices()
  const { data, error } = useQuery({
    queryKey: ['handovers' satisfies QueryName],
    queryFn: ({ signal }) => client.readLive<readonly WireHandover[]>('api/tocsin/v1/handovers', signal),
  })
  const failure = error && t`What is open could not be loaded: ${error.message}`
  const handover = data?.find((each) => each.rota === rota)
  if (handover === undefined && failure === null) return null
  // A second line has the alerts of the first.
  const textOf = (each?: WireHandover): string => JSON.stringify([each?.names, each?.silences])
  const isRepeated = data?.find((each) => textOf(each) === textOf(handover)) !== handover
  return (
    <section className={`${cardRow} ${classes.open}`} aria-label={t`Open in ${rota}`}>
      {failure ? <FieldError text={failure} /> : handover && <Handover {...handover} isRepeated={isRepeated} />}
    </section>
  )
}

function Handover(props: WireHandover & { readonly isRepeated: boolean }) {
  const { alertCount, suppressedCount, names, nameCount, silences, silenceCount, isRepeated } = props
  const firing = plural(alertCount, { one: '# alert firing', other: '# alerts firing' })
  return (
    <details open={!isRepeated}>
      <summary>{suppressedCount === 0 ? firing : t`${firing}, and ${suppressedCount} silenced or inhibited`}</summary>
      <ul>
        {names.map((name) => (
          <Name key={name.alertname} {...name} />
        ))}
        {nameCount > names.length && <li className="quiet">{moreText(nameCount - names.length)}</li>}
      </ul>
      {silenceCount > 0 && <h3>{t`Silences that end during this shift`}</h3>}
      <ul>
        {silences.map(({ id, names, nameCount, createdBy, comment, endsAt }) => (
          <li key={id}>
            <Link to="/silences/$silenceId" params={{ silenceId: id }}>
              {names.map(nameText).join('; ')} {nameCount > names.length && moreText(nameCount - names.length)}
            </Link>{' '}
            <span className="quiet">
              <Trans>
                until <ShortTime at={endsAt} />
              </Trans>
            </span>
            <p>
              <strong>{createdBy}</strong>: {comment}
            </p>
          </li>
        ))}
        {silenceCount > silences.length && <li className="quiet">{moreText(silenceCount - silences.length)}</li>}
      </ul>
    </details>
  )
}

function Name(name: WireHandover['names'][number]) {
  const { alertname, count, since, acknowledgements, acknowledgedCount } = name
  const unanswered = count - acknowledgedCount
  const unlisted = acknowledgements.reduce((left, each) => left - each.count, acknowledgedCount)
  return (
    <li>
      <Link to="/alerts" search={{ filter: [String(new Matcher('=', 'alertname', alertname))] }}>
        {nameText(name)}
      </Link>{' '}
      <span className="quiet">
        <Trans>
          since <ShortTime at={since} />
        </Trans>
      </span>
      {acknowledgements.map(({ createdBy, comment, createdAt, endsAt, count: own }) => (
        <p key={`${createdBy}\n${comment}`}>
          <strong>{createdBy}</strong>{' '}
          <span className="quiet">
            {own < count ? t`acknowledged ${own} of ${count}` : t`acknowledged`} (<ShortTime at={createdAt} />
            {endsAt && (
              <>
                {' '}
                – <ShortTime at={endsAt} />
              </>
            )}
            )
          </span>
          {comment && `: ${comment}`}
        </p>
      ))}
      {unlisted > 0 && <p className="quiet">{t`${unlisted} more acknowledged`}</p>}
      {unanswered > 0 && (
        <p className={classes.problem}>
          {unanswered === count ? t`Not acknowledged` : t`${unanswered} not acknowledged`}
        </p>
      )}
    </li>
  )
}
