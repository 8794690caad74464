// The page for unknown URLs.

import { t } from '@lingui/core/macro'
import { Link } from '@tanstack/react-router'
import { PageTitle } from './page-title.tsx'

export function NotFoundPage() {
  return (
    <>
      <PageTitle>{t`Page not found`}</PageTitle>
      <p>
        <Link to="/alerts">{t`Go to the alerts`}</Link>
      </p>
    </>
  )
}
