// Lists the parts of the configuration, and which version of each is in effect.

import { t } from '@lingui/core/macro'
import { useOperation } from '../../api/queries.ts'
import classes from './receivers-section.module.css'

export function PartsSection() {
  const parts = useOperation().data?.config.parts
  if (parts === undefined) return null
  const versions = { current: t`current version`, 'last good': t`last good version`, none: t`none` }
  return (
    <section aria-labelledby="parts">
      <h2 id="parts">{t`Configuration parts`}</h2>
      <table className={classes.table}>
        <thead>
          <tr>
            <th scope="col">{t`Part`}</th>
            <th scope="col">{t`Applies to`}</th>
            <th scope="col">{t`In effect`}</th>
          </tr>
        </thead>
        <tbody>
          {parts.map(({ name, matchers, inForce, error }) => (
            <tr key={name} data-state={error === undefined ? undefined : 'failing'}>
              <th scope="row">{name}</th>
              <td data-label={t`Applies to`}>
                {matchers.length === 0 ? t`all alerts` : <span className="mono">{matchers.join(', ')}</span>}
              </td>
              <td data-label={t`In effect`}>{versions[inForce]}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  )
}
