// The page for a silence that does not exist on the server.

import { t } from '@lingui/core/macro'
import { Link } from '@tanstack/react-router'
import { PageTitle } from '../components/frame/page-title.tsx'

export function SilenceNotFound() {
  return (
    <>
      <PageTitle>{t`Silence not found`}</PageTitle>
      <p>
        {t`There is no silence with this ID. Expired silences are deleted after the server’s retention time.`}{' '}
        <Link to="/silences">{t`All silences`}</Link>
      </p>
    </>
  )
}
