// Has the settings of this browser, and lists the keyboard shortcuts of the open page.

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
      <h2 className={classes.heading}>{t`Settings`}</h2>
      <div className={classes.settings}>
        <TimeZoneSelect />
        <ThemeSelect />
        <SelectField label={t`Language`} value={language} onChange={switchLanguage} options={languages} />
      </div>
      <NotificationFields />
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
      <div className={classes.foot}>
        <Button onClick={onClose}>{t`Close`}</Button>
      </div>
    </Dialog>
  )
}

function TimeZoneSelect() {
  const { timeZone } = useServices().settings
  return (
    <SelectField
      label={t`Time zone`}
      value={useObservable(timeZone)}
      onChange={(zone) => timeZone.set(zone)}
      options={[
        { value: 'local', text: t`Local` },
        { value: 'UTC', text: 'UTC' },
      ]}
    />
  )
}

function ThemeSelect() {
  const { theme } = useServices().settings
  return (
    <SelectField
      label={t`Theme`}
      value={useObservable(theme)}
      onChange={(chosen) => theme.set(chosen)}
      options={[
        { value: 'auto', text: t`◐ Auto` },
        { value: 'light', text: t`☀ Light` },
        { value: 'dark', text: t`☾ Dark` },
      ]}
    />
  )
}
