// Shows the number of active alerts in the title of the browser's tab, and their worst severity in its icon. Both
// have a question mark while the number is not known.

import { useEffect, useMemo } from 'react'
import { severities, severityOf } from '../../alerts/severity.ts'
import { unsuppressedAlerts } from '../../alerts/unsuppressed-alerts.ts'
import { useGroups } from '../../api/queries.ts'
import { useIsCurrent } from '../../api/use-is-current.ts'
import { useObservable } from '../../observable.ts'
import { useMissingAlerts } from '../../pages/alerts/use-missing-alerts.ts'
import { useServices, type ViewAlerts } from '../../services.tsx'
import { tabIcon } from './tab-icon.ts'
import { useDesktopNotifications } from './use-desktop-notifications.ts'

export function TabStatus() {
  const { pageName, viewAlerts } = useServices()
  const name = useObservable(pageName)
  const { data } = useGroups()
  const unfiltered = useMemo((): ViewAlerts | undefined => {
    if (data === undefined) return undefined
    const active = unsuppressedAlerts(data)
    return {
      active,
      count: data.window?.states.active ?? active.length,
      all: data.alerts,
      isWindow: data.window !== undefined,
    }
  }, [data])
  const alerts = useObservable(viewAlerts) ?? unfiltered
  useDesktopNotifications(alerts)

  const active = alerts?.active
  const unanswered = alerts?.unanswered
  const count = alerts?.count ?? 0
  const isDoubtful = useMissingAlerts()?.cause === 'sender' || alerts?.isFaulty
  const isKnown = useIsCurrent() && !(isDoubtful && count === 0)
  const badge = `${count > 0 ? count : ''}${isKnown ? '' : '?'}`
  const title = `${badge === '' ? '' : `(${badge}) `}${name} · Tocsin`
  useEffect(() => {
    document.title = title
  }, [title])

  const worst = useMemo(() => {
    const present = new Set(active?.map(({ labels }) => severityOf(labels)))
    return severities.find((severity) => present.has(severity) || (unanswered?.[severity] ?? 0) > 0)
  }, [active, unanswered])
  const text = count === 0 ? '' : String(Math.min(count, 99))
  useEffect(() => {
    const link = document.querySelector<HTMLLinkElement>('link[rel=icon]')
    const icon = isKnown ? tabIcon(worst, text) : tabIcon(worst ?? 'other', '?')
    if (link !== null && icon !== undefined) link.href = icon
  }, [worst, text, isKnown])
  return null
}
