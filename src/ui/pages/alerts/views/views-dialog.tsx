// A dialog in which the user saves the current view under a name, deletes saved views, and exports and imports them.

import { t } from '@lingui/core/macro'
import { type FormEvent, useState } from 'react'
import type { WireView } from '../../../../api/tocsin/views-schema.ts'
import { Button, buttonClass } from '../../../components/button/button.tsx'
import { Dialog } from '../../../components/dialog/dialog.tsx'
import { TextField } from '../../../components/field/text-field.tsx'
import { useObservable } from '../../../observable.ts'
import { useServices } from '../../../services.tsx'
import { formatViews, parseViews, withViews } from '../../../settings/saved-views.ts'
import type { AlertsView } from '../alerts-view.ts'
import { replacesAnother, toNamedView } from './named-view.ts'
import classes from './views-dialog.module.css'

interface ViewsDialogProps {
  readonly view: AlertsView
  readonly onClose: () => void
}

export function ViewsDialog({ view, onClose }: ViewsDialogProps) {
  const { settings, toasts } = useServices()
  const views = useObservable(settings.views)
  const [name, setName] = useState('')
  /** The imported views that wait for the user's decision, because their names are taken. */
  const [conflicts, setConflicts] = useState<readonly WireView[]>([])
  const isKnown = views.some((each) => each.name === name.trim())

  // Without that matcher, the view would show other alerts than were asked for.
  const hasError = view.chips.some(({ matcher }) => matcher === undefined)

  const add = (added: readonly WireView[]): void => settings.views.update((latest) => withViews(latest, added))
  const decide = (imported: WireView, isReplacing: boolean): void => {
    if (isReplacing) add([imported])
    setConflicts(conflicts.filter((each) => each !== imported))
  }
  const save = (event: FormEvent): void => {
    event.preventDefault()
    const saved = toNamedView(name.trim(), view)
    settings.views.refresh()
    // Another tab has just taken the name. The button now says "Replace".
    if (!isKnown && replacesAnother(settings.views.value, saved)) return
    add([saved])
    toasts.done(t`Saved the view ${saved.name}`)
    onClose()
  }
  const load = async (file: File | undefined): Promise<void> => {
    if (file === undefined) return
    try {
      const imported = withViews([], parseViews(await file.text()))
      settings.views.refresh()
      const taken = imported.filter((each) => replacesAnother(settings.views.value, each))
      add(imported.filter((each) => !taken.includes(each)))
      setConflicts(taken)
    } catch (error) {
      toasts.failed((error as Error).message)
    }
  }
  return (
    <Dialog label={t`Views`} onClose={onClose}>
      <form className={classes.form} onSubmit={save}>
        <TextField label={t`Save the filter, the grouping and the order as`} value={name} onChange={setName} />
        <Button type="submit" variant="primary" disabled={name.trim() === '' || hasError}>
          {isKnown ? t`Replace` : t`Save`}
        </Button>
      </form>
      {hasError && <p role="alert">{t`Fix or remove the invalid matcher.`}</p>}
      {views.length > 0 && (
        <ul className={classes.views} aria-label={t`Your views`}>
          {views.map((each) => (
            <li key={each.name}>
              {each.name}
              <Button
                variant="text"
                aria-label={t`Delete ${each.name}`}
                onClick={() => settings.views.update((latest) => latest.filter(({ name }) => name !== each.name))}
              >{t`Delete`}</Button>
            </li>
          ))}
        </ul>
      )}
      {conflicts.map((each) => {
        const { name } = each
        return (
          <p key={name} role="alert" data-toolbar>
            {t`You already have a different view named ${name}.`}
            <Button onClick={() => decide(each, true)}>{t`Replace`}</Button>
            <Button onClick={() => decide(each, false)}>{t`Keep mine`}</Button>
          </p>
        )
      })}
      <p className="quiet">{t`Your views are stored in this browser.`}</p>
      <div className={classes.foot}>
        <label className={`${buttonClass()} ${classes.import}`}>
          {t`Import`}
          <input
            type="file"
            accept="application/json,.json"
            className="visually-hidden"
            onChange={({ currentTarget: input }) => {
              void load(input.files?.[0])
              // Otherwise, choosing the same file again would cause no event.
              input.value = ''
            }}
          />
        </label>
        {views.length > 0 && (
          <Button onClick={() => download('tocsin-views.json', formatViews(views))}>{t`Export`}</Button>
        )}
        <Button onClick={onClose}>{t`Close`}</Button>
      </div>
    </Dialog>
  )
}

/** Lets the browser save a text as a file. */
function download(name: string, text: string): void {
  const url = URL.createObjectURL(new Blob([text], { type: 'application/json' }))
  const link = document.createElement('a')
  link.href = url
  link.download = name
  link.click()
  URL.revokeObjectURL(url)
}
