// A menu that copies the selected alerts, or else those in the list, or a command that lists them, to the clipboard.

import { t } from '@lingui/core/macro'
import { useMemo } from 'react'
import { useAllGroups } from '../../../api/queries.ts'
import { useCopy } from '../../../components/button/use-copy.ts'
import { MenuItem, MenuSection } from '../../../components/menu/menu.tsx'
import { Submenu } from '../../../components/menu/submenu.tsx'
import { useServices } from '../../../services.tsx'
import type { AlertsView } from '../alerts-view.ts'
import { filterGroups, toEntries, uniqueAlerts } from '../view-model/entries.ts'
import { groupAndSort } from '../view-model/grouping.ts'
import type { AlertsViewModel } from '../view-model/use-alerts-view-model.ts'
import { amtoolCommand, curlCommand } from './alert-queries.ts'
import { toCsv, toMarkdown, toPlainText } from './alert-texts.ts'

type CopiedAlerts = Pick<AlertsViewModel, 'groups' | 'alerts'>

interface CopyMenuProps {
  readonly view: AlertsView
  readonly model: CopiedAlerts
  readonly selected: ReadonlySet<string>
}

export function CopyMenu({ view, model, selected }: CopyMenuProps) {
  const { client } = useServices()
  const copy = useCopy()
  const server = client.urlOf('.').href
  // The API can neither search for words nor pick single alerts, so a command would list other alerts.
  const hasNoCommand = view.search !== '' || selected.size > 0
  return (
    <Submenu label={t`Copy`}>
      {selected.size > 0 ? <SelectionFormats view={view} selected={selected} /> : <Formats {...model} />}
      <MenuSection aria-label={t`A command`}>
        <MenuItem
          isDisabled={hasNoCommand}
          onAction={() => copy(amtoolCommand(view, server))}
        >{t`Command for amtool`}</MenuItem>
        <MenuItem
          isDisabled={hasNoCommand}
          onAction={() => copy(curlCommand(view, server))}
        >{t`Command for curl`}</MenuItem>
      </MenuSection>
    </Submenu>
  )
}

/** A selected alert may be hidden by the filter, or not loaded yet, so this looks among all alerts. */
function SelectionFormats({ view: { groupBy, order }, selected }: Omit<CopyMenuProps, 'model'>) {
  const { data } = useAllGroups()
  const copied = useMemo((): CopiedAlerts => {
    const all = data === undefined ? [] : toEntries(data, new WeakMap())
    const chosen = filterGroups(all, ({ alert }) => selected.has(alert.fingerprint))
    return { groups: groupAndSort(chosen, { groupBy, order }), alerts: uniqueAlerts(chosen) }
  }, [data, selected, groupBy, order])
  return <Formats {...copied} heading={t`Selected alerts`} />
}

function Formats({ groups, alerts, heading }: CopiedAlerts & { readonly heading?: string }) {
  const { clock } = useServices()
  const copy = useCopy()
  const formats = [
    { label: t`As text`, toText: () => toPlainText(groups, clock.now()) },
    { label: t`As Markdown`, toText: () => toMarkdown(groups, clock.now()) },
    { label: t`As CSV`, toText: () => toCsv(alerts) },
    { label: t`As JSON`, toText: () => JSON.stringify(alerts, undefined, 2) },
  ]
  return (
    <MenuSection {...(heading === undefined ? { 'aria-label': t`The alerts` } : { heading })}>
      {formats.map(({ label, toText }) => (
        <MenuItem key={label} isDisabled={alerts.length === 0} onAction={() => copy(toText())}>
          {label}
        </MenuItem>
      ))}
    </MenuSection>
  )
}
