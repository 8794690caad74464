// Says who was notified of an alert, who was not and why, and what comes next. Also shows the alert's past.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { Link } from '@tanstack/react-router'
import type { WireExplainedEscalation } from '../../../../features/escalation/schema.ts'
import { briefGapSentence } from '../../../../features/explain/outcome-text.ts'
import type { WireExplanation, WireOutcome } from '../../../../features/explain/schema.ts'
import { historyText } from '../../../../features/history/history-text.ts'
import { useExplanation } from '../../../api/queries.ts'
import { TextWithTimes } from '../../../components/time/text-with-times.tsx'
import { ShortTime } from '../../../components/time/times.tsx'
import { outcomeRows } from '../view-model/outcome-rows.ts'
import classes from './alert-explanation.module.css'
import { ExplanationTree } from './explanation-tree.tsx'
import { LifeAxis } from './life-axis.tsx'

/** How many entries of the history are shown. */
const maxEntries = 10

export function AlertExplanation({ fingerprint }: { readonly fingerprint: string }) {
  const { data, error } = useExplanation(fingerprint)
  const { outcomes = [], gaps = [], flapping, assumes } = data ?? {}
  // The section has a minimum height even when it is empty, so the list below it moves less when the response arrives.
  return (
    <section className={classes.explanation} aria-label={t`Notifications`}>
      {error !== null && <p>{t`This alert's notifications could not be loaded: ${error.message}`}</p>}
      {data && assumes === undefined && outcomes.length > 0 && <OutcomeTable explanation={data} />}
      {data && <AfterAcknowledgement {...(data as WireExplainedEscalation)} />}
      {gaps.map((gap) => (
        <p key={gap.to}>
          <TextWithTimes text={briefGapSentence(gap)} />
        </p>
      ))}
      {flapping !== undefined && (
        <p>
          <Trans>
            <strong>Flapping:</strong> it started firing {flapping} times within an hour.
          </Trans>
        </p>
      )}
    </section>
  )
}

function AfterAcknowledgement({ afterAcknowledgement }: WireExplainedEscalation) {
  if (afterAcknowledgement === undefined) return null
  const { receiver, at } = afterAcknowledgement
  return (
    <p>
      <Trans>
        After the acknowledgement ends, {receiver} is notified at <ShortTime at={at} />.
      </Trans>
    </p>
  )
}

export function AlertTimeline({ fingerprint }: { readonly fingerprint: string }) {
  const { data } = useExplanation(fingerprint)
  return (
    <div className={classes.explanation}>
      {data !== undefined && <LifeAxis explanation={data} />}
      {data !== undefined && data.history.length > 0 && <Events history={data.history} />}
      {data !== undefined && <ExplanationTree explanation={data} />}
      <Link to="/history" search={{ fingerprint: [fingerprint] }}>{t`Full history of this alert`}</Link>
    </div>
  )
}

/** Each state has a shape as well as a colour. */
const marks: Partial<Record<WireOutcome['state'], string>> = {
  notified: '✓',
  'end notified': '✓',
  failing: '✕',
  'not notified': '✕',
  sending: '…',
  unknown: '?',
}

/** A row for each receiver: its state, since when, and what comes next. */
export function OutcomeTable({ explanation: { outcomes, config } }: { readonly explanation: WireExplanation }) {
  return (
    <table className={classes.outcomes}>
      <thead className="visually-hidden">
        <tr>
          <th scope="col">{t`Receiver`}</th>
          <th scope="col">{t`State`}</th>
        </tr>
      </thead>
      <tbody>
        {outcomeRows(outcomes, config?.file).map(({ outcome, target, state, details, next }) => (
          <tr key={`${outcome.routeId} ${target}`} data-state={outcome.state}>
            <th scope="row">{target}</th>
            <td>
              <strong>
                <span aria-hidden="true">{marks[outcome.state] ?? '○'} </span>
                {state}
              </strong>{' '}
              {outcome.at !== undefined && <ShortTime at={outcome.at} />}
              {[...details, next].filter(Boolean).map((text) => (
                <span key={text} className="quiet">
                  {' · '}
                  <TextWithTimes text={text} />
                </span>
              ))}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

/** A flush that had nothing to send is no event. */
function Events({ history }: Pick<WireExplanation, 'history'>) {
  const events = history.filter(({ kind }) => kind !== 'notification unnecessary').slice(0, maxEntries)
  return (
    <details className={classes.events}>
      <summary>{t`Latest events`}</summary>
      <ol>
        {events.map((entry) => {
          const { id, at, until, times = 1, kind } = entry
          return (
            <li key={id}>
              <ShortTime at={at} />
              {until !== undefined && (
                <>
                  {' – '}
                  <ShortTime at={until} />
                </>
              )}{' '}
              <span>
                <TextWithTimes text={historyText(entry)} />
                {times > 1 && kind !== 'attempt failed' && ` (${t`${times} times`})`}
              </span>
            </li>
          )
        })}
      </ol>
    </details>
  )
}
