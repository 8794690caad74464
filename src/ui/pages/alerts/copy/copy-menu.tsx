// A menu that copies the alerts in the list, or a command that lists them, to the clipboard.

import { t } from '@lingui/core/macro'
import { useCopy } from '../../../components/button/use-copy.ts'
import { MenuItem, MenuSection, Submenu } from '../../../components/menu/menu.tsx'
import { useServices } from '../../../services.tsx'
import type { AlertsView } from '../alerts-view.ts'
import type { AlertsViewModel } from '../view-model/use-alerts-view-model.ts'
import { amtoolCommand, curlCommand } from './alert-queries.ts'
import { toCsv, toMarkdown, toPlainText } from './alert-texts.ts'

interface CopyMenuProps {
  readonly view: AlertsView
  readonly model: Pick<AlertsViewModel, 'groups' | 'alerts'>
}

export function CopyMenu({ view, model: { groups, alerts } }: CopyMenuProps) {
  const { client, clock } = useServices()
  const copy = useCopy()
  const server = client.urlOf('.').href
  // The API cannot search for words, so a command would list other alerts.
  const isSearch = view.search !== ''
  return (
    <Submenu label={t`Copy`}>
      <MenuSection aria-label={t`The alerts`}>
        <MenuItem onAction={() => copy(toPlainText(groups, clock.now()))}>{t`As text`}</MenuItem>
        <MenuItem onAction={() => copy(toMarkdown(groups, clock.now()))}>{t`As Markdown`}</MenuItem>
        <MenuItem onAction={() => copy(toCsv(alerts))}>{t`As CSV`}</MenuItem>
        <MenuItem onAction={() => copy(JSON.stringify(alerts, undefined, 2))}>{t`As JSON`}</MenuItem>
      </MenuSection>
      <MenuSection aria-label={t`A command`}>
        <MenuItem
          isDisabled={isSearch}
          onAction={() => copy(amtoolCommand(view, server))}
        >{t`Command for amtool`}</MenuItem>
        <MenuItem
          isDisabled={isSearch}
          onAction={() => copy(curlCommand(view, server))}
        >{t`Command for curl`}</MenuItem>
      </MenuSection>
    </Submenu>
  )
}
