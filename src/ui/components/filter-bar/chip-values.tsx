// The values or hosts of a chip, each with a button that removes it.

import { t } from '@lingui/core/macro'
import { useState } from 'react'
import type { ListedHost } from '../../../model/matchers/host-list.ts'
import { moreText } from '../../i18n/terms.ts'
import { hostGroups, hostName } from '../../silences/host-words.ts'
import { Button } from '../button/button.tsx'
import classes from './filter-chip.module.css'

interface ChipValuesProps {
  readonly hosts: readonly ListedHost[]
  readonly onRemove: (host: ListedHost) => void
}

/** Further values of a group are folded away until the user asks for them. */
const maxShown = 8

export function ChipValues({ hosts, onRemove }: ChipValuesProps) {
  const [isUnfolded, setUnfolded] = useState(false)
  return (
    <span className={classes.values}>
      {hostGroups(hosts).map(({ note, hosts: all }) => (
        <span key={note} className={classes.group}>
          {(isUnfolded ? all : all.slice(0, maxShown)).map((host) => (
            <span key={hostName(host) + host.suffix} className={classes.value}>
              {hostName(host)}
              <button
                type="button"
                className={classes.remove}
                aria-label={t`Remove ${hostName(host)}`}
                onClick={() => onRemove(host)}
              >
                ×
              </button>
            </span>
          ))}
          {!isUnfolded && all.length > maxShown && (
            <Button variant="text" onClick={() => setUnfolded(true)}>
              {moreText(all.length - maxShown)}
            </Button>
          )}
          {note !== '' && <span className="quiet">{note}</span>}
        </span>
      ))}
    </span>
  )
}
