// Leads on from a silence that an edit has replaced. Its link may still be in a ticket or a chat.

import { Trans } from '@lingui/react/macro'
import { Link } from '@tanstack/react-router'
import { useSuccessor } from '../api/past-queries.ts'

/** Renders nothing if the silence has not been replaced. */
export function SuccessorLink({ id }: { readonly id: string }) {
  const silenceId = useSuccessor(id)
  if (silenceId === undefined) return null
  return (
    <p role="status">
      <strong>
        <Trans>
          An edit has replaced this silence.{' '}
          <Link to="/silences/$silenceId" params={{ silenceId }}>
            Open the new silence
          </Link>
        </Trans>
      </strong>
    </p>
  )
}
