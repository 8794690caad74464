// Lists the parts of the configuration, and which version of each is in effect.

import { t } from '@lingui/core/macro'
import { useOperation } from '../../api/queries.ts'
import { CardTable } from '../../components/card/card-table.tsx'
import { TitledCard } from '../../components/card/titled-card.tsx'
import classes from './status-page.module.css'

export function PartsSection() {
  const parts = useOperation().data?.config.parts
  if (parts === undefined) return null
  const versions = { current: t`current version`, 'last good': t`last good version`, none: t`none` }
  return (
    <TitledCard title={t`Configuration parts`}>
      <CardTable label={t`Configuration parts`} columns={[t`Part`, t`Applies to`, t`In effect`]}>
        {parts.map(({ name, matchers, inForce, error }) => (
          <tr key={name} data-state={error === undefined ? 'working' : 'failing'}>
            <th scope="row" className={classes.name}>
              {name}
            </th>
            <td data-label={t`Applies to`}>
              {matchers.length === 0 ? t`all alerts` : <span className="mono">{matchers.join(', ')}</span>}
            </td>
            <td data-label={t`In effect`}>{versions[inForce]}</td>
          </tr>
        ))}
      </CardTable>
    </TitledCard>
  )
}
