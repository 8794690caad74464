// What was sent to an integration. It is loaded when the user opens the entry.

import { t } from '@lingui/core/macro'
import { useQuery } from '@tanstack/react-query'
import type { Email } from 'postal-mime'
import type { WirePayload } from '../../../../features/history/schema.ts'
import { isMisdirected } from '../../../api/client.ts'
import { CopyButton } from '../../../components/button/copy-button.tsx'
import { MailView } from '../../../components/mail-view/mail-view.tsx'
import { useServices } from '../../../services.tsx'
import classes from './sent-payload.module.css'

/** @param instance the host name of the instance that has the entry, if there may be others */
export function SentPayload({ id, instance }: { readonly id: number; readonly instance: string | undefined }) {
  const { client } = useServices()
  const { data, error } = useQuery({
    queryKey: ['payload', id],
    async queryFn({ signal }) {
      const { payload } = await client.request<WirePayload>(`api/tocsin/v1/history/payload?id=${id}`, { signal })
      return { payload, mail: await mailIn(payload) }
    },
    // A payload never changes.
    staleTime: Number.POSITIVE_INFINITY,
  })
  if (isMisdirected(error) && instance !== undefined)
    return (
      <p role="alert">{t`Only replica ${instance} has a copy of what was sent, and the request did not reach it.`}</p>
    )
  if (error !== null) return <p role="alert">{t`Could not load what was sent: ${error.message}`}</p>
  if (data === undefined) return null
  const text = indented(data.payload)
  const source = (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard can scroll an element only if it has the focus
    <pre className={classes.text} tabIndex={0}>
      {text}
    </pre>
  )
  return (
    <section aria-label={t`What was sent`}>
      <header className={classes.header}>
        <span>{t`What was sent, without secrets`}</span>
        <CopyButton text={() => text}>{t`Copy`}</CopyButton>
      </header>
      {data.mail === undefined ? (
        source
      ) : (
        <>
          <MailView subject={data.mail.subject ?? ''} html={data.mail.html ?? ''} text={data.mail.text ?? ''} />
          {text.endsWith('…') && <p className="quiet">{t`The history keeps only the beginning of a long email.`}</p>}
          <details>
            <summary>{t`Raw source`}</summary>
            {source}
          </details>
        </>
      )}
    </section>
  )
}

/** Resolves with undefined unless the payload is a mail. */
async function mailIn(payload: string): Promise<Email | undefined> {
  if (!payload.includes('\r\nMIME-Version: 1.0\r\n')) return undefined
  const { default: PostalMime } = await import('postal-mime')
  // SMTP doubles the dot at the start of a line.
  return PostalMime.parse(payload.replaceAll('\r\n..', '\r\n.'))
}

/** Indents JSON. Returns any other text as it is, such as a mail or JSON that was cut. */
function indented(payload: string): string {
  try {
    return JSON.stringify(JSON.parse(payload), undefined, 2)
  } catch {
    return payload
  }
}
