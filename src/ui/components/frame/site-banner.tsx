// The `banner` of the views file, with which an operator says what this installation is, such as a demo or staging.

import { useSharedViews } from '../../api/queries.ts'
import { TextWithLinks } from '../text/safe-link.tsx'
import classes from './banner.module.css'

/** Renders nothing if the views file has no banner. */
export function SiteBanner() {
  const banner = useSharedViews().data?.banner
  if (banner === undefined) return null
  return (
    <aside className={classes.banner}>
      <span>
        <TextWithLinks text={banner} />
      </span>
    </aside>
  )
}
