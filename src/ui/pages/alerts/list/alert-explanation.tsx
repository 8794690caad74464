// Says why the receivers of an alert are or are not notified, and what has happened to the alert so far.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { Link } from '@tanstack/react-router'
import { entryText } from '../../../alerts/entry-text.ts'
import { groupTexts } from '../../../alerts/group-text.ts'
import { useExplanation } from '../../../api/queries.ts'
import { TextWithTimes } from '../../../components/time/text-with-times.tsx'
import { ShortTime } from '../../../components/time/times.tsx'
import classes from './alert-explanation.module.css'
import { ExplanationTree } from './explanation-tree.tsx'

/** How many entries of the history are shown. */
const maxEntries = 10

export function AlertExplanation({ fingerprint }: { readonly fingerprint: string }) {
  const { data, error } = useExplanation(fingerprint)
  if (error !== null) return <p>{t`The notifications of this alert could not be loaded: ${error.message}`}</p>
  // The section has a minimum height even when it is empty, so the details below it move less when the response arrives.
  return (
    <section className={classes.explanation} aria-label={t`Notifications`}>
      {data?.groups.map((group) => (
        <div key={`${group.receiver} ${group.groupKey}`}>
          {groupTexts(group, data.config?.file).map((text) => (
            <p key={text} className={classes.summary}>
              <TextWithTimes text={text} />
            </p>
          ))}
        </div>
      ))}
      {data?.flapping !== undefined && (
        <p className={classes.summary}>
          <Trans>
            <strong>Flapping:</strong> it began to fire {data.flapping} times within an hour.
          </Trans>
        </p>
      )}
      {data !== undefined && <ExplanationTree explanation={data} />}
      {data !== undefined && data.history.length > 0 && (
        <ol className={classes.history}>
          {data.history
            .slice(0, maxEntries)
            .map((entry) => ({ ...entry, text: entryText(entry) }))
            .map(({ id, at, until, times = 1, kind, text }) => (
              <li key={id}>
                <ShortTime at={at} />
                {until !== undefined && (
                  <>
                    {' – '}
                    <ShortTime at={until} />
                  </>
                )}{' '}
                <span>
                  <TextWithTimes text={text} />
                  {times > 1 && kind !== 'attempt failed' && ` (${t`${times} times`})`}
                </span>
              </li>
            ))}
        </ol>
      )}
      {data !== undefined && data.history.length > 0 && (
        <Link to="/history" search={{ fingerprint: [fingerprint] }}>{t`All history of this alert`}</Link>
      )}
    </section>
  )
}
