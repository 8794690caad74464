// The settings of desktop notifications. The browser asks the user for permission only when they enable notifications
// here.

import { t } from '@lingui/core/macro'
import { useState } from 'react'
import type { Severity } from '../../alerts/severity.ts'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import { type NotificationSettings, notificationsOf } from '../../settings/notification-settings.ts'
import { SelectField } from '../field/select-field.tsx'
import classes from './notification-fields.module.css'
import { playSound } from './play-sound.ts'

const severityTexts: Readonly<Record<Exclude<Severity, 'info'>, string>> = {
  critical: t`Critical`,
  warning: t`Critical and warning`,
  other: t`All`,
}

const hours = Array.from({ length: 24 }, (_, hour) => ({ value: String(hour), text: `${hour}:00` }))

export function NotificationFields() {
  const { settings, viewAlerts } = useServices()
  const name = useObservable(viewAlerts)?.viewName
  const all = useObservable(settings.notifications)
  const current = notificationsOf(all, name)
  const [permission, setPermission] = useState(() => ('Notification' in window ? Notification.permission : 'denied'))
  const change = (changed: Partial<NotificationSettings>): void =>
    settings.notifications.update((latest) =>
      new Map(latest).set(name ?? '', { ...notificationsOf(latest, name), ...changed }),
    )
  const enable = async (isEnabled: boolean): Promise<void> => {
    change({ isEnabled })
    if (isEnabled && 'Notification' in window) setPermission(await Notification.requestPermission())
  }
  return (
    <div className={classes.fields}>
      <label className={classes.choice}>
        <input
          type="checkbox"
          checked={current.isEnabled}
          onChange={(event) => void enable(event.currentTarget.checked)}
        />
        {name === undefined
          ? t`Desktop notifications for new alerts in the current view while this page is open`
          : t`Desktop notifications for new alerts in the view ${name} while it is open`}
      </label>
      {current.isEnabled && (
        <>
          {permission === 'granted' && (
            <span className="quiet">{t`The browser allows notifications from this site.`}</span>
          )}
          {permission === 'default' && <span className="quiet">{t`The browser is waiting for your permission.`}</span>}
          {permission === 'denied' && (
            <p
              className={classes.problem}
              role="status"
            >{t`The browser blocks notifications from this site. Allow them in its settings. They also need HTTPS.`}</p>
          )}
          <SelectField
            label={t`Severity`}
            value={current.minSeverity === 'info' ? 'other' : current.minSeverity}
            onChange={(minSeverity) => change({ minSeverity })}
            options={(['critical', 'warning', 'other'] as const).map((value) => ({
              value,
              text: severityTexts[value],
            }))}
          />
          <div>
            <SelectField
              label={t`Quiet from`}
              value={String(current.quietFrom)}
              onChange={(hour) => change({ quietFrom: Number(hour) })}
              options={hours}
            />
            <SelectField
              label={t`to`}
              value={String(current.quietTo)}
              onChange={(hour) => change({ quietTo: Number(hour) })}
              options={hours}
            />
          </div>
          <label className={classes.choice}>
            <input
              type="checkbox"
              checked={current.hasSound}
              onChange={(event) => {
                change({ hasSound: event.currentTarget.checked })
                if (event.currentTarget.checked) playSound()
              }}
            />
            {t`Also play a sound`}
          </label>
        </>
      )}
    </div>
  )
}
