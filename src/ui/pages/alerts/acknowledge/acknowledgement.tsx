// Shows who has acknowledged an alert: briefly on its line, and with the note and the actions in its details.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import type { WireAcknowledgement } from '../../../../features/acknowledgements/schema.ts'
import { Button } from '../../../components/button/button.tsx'
import { TextWithLinks } from '../../../components/text/safe-link.tsx'
import { Age, ExactTime } from '../../../components/time/times.tsx'
import { useMaySilence } from '../../../identity/use-identity.ts'
import classes from './acknowledgement.module.css'
import { EscalateButton } from './escalate-button.tsx'
import { useEscalations } from './next-step.tsx'
import { useAcknowledge } from './use-acknowledge.tsx'
import { useAcknowledgementChanges, useAcknowledgements } from './use-acknowledgements.ts'

export function AcknowledgedBadge({ createdBy, comment }: WireAcknowledgement) {
  return (
    <span className={classes.badge} title={comment}>
      <span aria-hidden="true">✓ </span>
      {t`acknowledged by ${createdBy}`}
    </span>
  )
}

export function AcknowledgementNote({ fingerprint }: { readonly fingerprint: string }) {
  const acknowledgement = useAcknowledgements()?.get(fingerprint)
  if (acknowledgement === undefined) return null
  const { createdBy, createdAt, endsAt, comment } = acknowledgement
  return (
    <p className={classes.note}>
      {endsAt === undefined ? (
        <Trans>
          Acknowledged by {createdBy} <Age at={createdAt} /> ago, until it resolves.
        </Trans>
      ) : (
        <Trans>
          Acknowledged by {createdBy} <Age at={createdAt} /> ago, until <ExactTime at={endsAt} />.
        </Trans>
      )}{' '}
      <strong>
        <TextWithLinks text={comment} />
      </strong>
    </p>
  )
}

export function AcknowledgementButtons({ fingerprint }: { readonly fingerprint: string }) {
  const acknowledgement = useAcknowledgements()?.get(fingerprint)
  const acknowledge = useAcknowledge()
  const { remove } = useAcknowledgementChanges()
  const onRequest = useEscalations()?.get(fingerprint)?.onRequest ?? []
  if (!useMaySilence()) return null
  return (
    <>
      <Button variant="text" onClick={() => acknowledge([fingerprint], true)}>
        {acknowledgement ? t`Change acknowledgement` : t`Acknowledge with a note`}
      </Button>
      {acknowledgement && (
        <Button variant="text" onClick={() => remove([acknowledgement])}>{t`Remove acknowledgement`}</Button>
      )}
      <EscalateButton variant="text" alerts={{ fingerprints: [fingerprint] }} onRequest={onRequest} />
    </>
  )
}
