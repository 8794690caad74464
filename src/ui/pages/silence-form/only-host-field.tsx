// Narrows a silence for several hosts, as from the link in a mail, to one of them.

import { t } from '@lingui/core/macro'
import { useMemo, useState } from 'react'
import type { WireAlert } from '../../../api/v2/schema.ts'
import { Matcher } from '../../../model/matchers/matcher.ts'
import { useAllGroups } from '../../api/queries.ts'
import { SelectField } from '../../components/field/select-field.tsx'
import { type Chip, chipOf, matchersOf } from '../../filter/chip.ts'
import { labelOf, matchesAll } from '../../filter/labels.ts'
import { naturalKey } from '../../natural-key.ts'
import { hostLabels } from '../../silences/host-words.ts'
import classes from './matchers-field.module.css'
import type { DraftState } from './use-draft.ts'

/** Among more hosts, typing a matcher is quicker than looking through a list. */
const maxHosts = 200

/** Offers the hosts of the link. It stays while the matchers are edited, so that the buttons below do not move. */
export function OnlyHostField({ draftState: { draft, change } }: { readonly draftState: DraftState }) {
  const { chips } = draft
  const [linked] = useState(chips)
  const alerts = useAllGroups().data?.alerts
  const found = useMemo(() => findHosts(matchersOf(linked), alerts ?? []), [linked, alerts])
  if (found === undefined) return null
  const { name, hosts } = found
  const isOfHosts = ({ matcher }: Chip): boolean => matcher?.name === name
  const choose = (host: string): void => {
    const own = host === '' ? linked.filter(isOfHosts) : [chipOf(new Matcher('=', name, host))]
    change({ chips: [...chips.filter((chip) => !isOfHosts(chip)), ...own] })
  }
  const only = matchersOf(chips.filter(isOfHosts)).find(({ type }) => type === '=')?.value ?? ''
  const values = [...new Set([...hosts, only])].filter(Boolean)
  return (
    <p className={classes.choices}>
      <SelectField
        label={t`Only this host`}
        value={only}
        onChange={choose}
        options={[{ value: '', text: '–' }, ...values.map((value) => ({ value, text: value }))]}
      />
    </p>
  )
}

/** Returns the first label of hosts for which the matchers list several values, or match alerts with several. */
function findHosts(matchers: readonly Matcher[], alerts: readonly WireAlert[]) {
  const matching = alerts.filter(({ labels }) => matchesAll(matchers, labels))
  for (const name of hostLabels) {
    // A list also has the hosts whose alerts have just resolved.
    const listed = matchers.find((each) => each.name === name)?.onlyValues
    const hosts = [...new Set(listed ?? matching.map(({ labels }) => labelOf(labels, name)))].filter(Boolean)
    if (hosts.length > maxHosts) break
    if (hosts.length > 1) return { name, hosts: hosts.sort((a, b) => (naturalKey(a) < naturalKey(b) ? -1 : 1)) }
  }
  return undefined
}
