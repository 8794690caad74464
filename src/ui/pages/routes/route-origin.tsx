// Shows the part of the configuration from which a route comes, and whether a newer version of that part was rejected.

import { t } from '@lingui/core/macro'
import { Link } from '@tanstack/react-router'
import { type ConfigOrigin, formatOrigin } from '../../../model/config-origin.ts'
import { useOperation } from '../../api/queries.ts'

export function RouteOrigin({ route }: { readonly route: ConfigOrigin }) {
  const part = useOperation().data?.config.parts?.find(({ name }) => name === route.part)
  return (
    <>
      <span className="quiet">{t`from ${formatOrigin(route)}`}</span>
      {part?.inForce === 'last good' && <Link to="/status">{t`last good version`}</Link>}
    </>
  )
}
