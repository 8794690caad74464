// Lists the keyboard shortcuts of the open page, and contains the settings that do not fit into the header.

import { t } from '@lingui/core/macro'
import { language, languages, switchLanguage } from '../../i18n/language.ts'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import { NotificationFields } from '../browser-tab/notification-fields.tsx'
import { Button } from '../button/button.tsx'
import { Dialog } from '../dialog/dialog.tsx'
import { SelectField } from '../field/select-field.tsx'
import classes from './help-dialog.module.css'

export function HelpDialog({ onClose }: { readonly onClose: () => void }) {
  const shortcuts = useObservable(useServices().shortcuts.active)
  return (
    <Dialog label={t`Help and settings`} onClose={onClose}>
      <h2 className={classes.heading}>{t`Keyboard shortcuts`}</h2>
      <dl className={classes.keys}>
        {shortcuts.map(({ key, label }) => (
          <div key={key}>
            <dt>
              <kbd className={classes.key}>{key}</kbd>
            </dt>
            <dd>{label}</dd>
          </div>
        ))}
        <div>
          <dt>
            <kbd className={classes.key}>Ctrl K</kbd>
          </dt>
          <dd>{t`Command palette`}</dd>
        </div>
      </dl>
      <h2 className={classes.heading}>{t`Settings`}</h2>
      <SelectField label={t`Language`} value={language} onChange={switchLanguage} options={languages} />
      <NotificationFields />
      <div className={classes.foot}>
        <Button onClick={onClose}>{t`Close`}</Button>
      </div>
    </Dialog>
  )
}
