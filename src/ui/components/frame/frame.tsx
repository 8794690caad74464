// The frame around every page except the wall display: the header, the banners, and the overlays.

import { t } from '@lingui/core/macro'
import { Outlet, useLocation, useRouter } from '@tanstack/react-router'
import { Suspense, useDeferredValue, useEffect, useState } from 'react'
import { useGroups } from '../../api/queries.ts'
import { lazyPart } from '../../loading/lazy-part.ts'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import { useAfterPaint } from '../../use-after-paint.ts'
import { useShortcuts } from '../shortcuts/use-shortcuts.ts'
import { ConnectionBanner } from './connection-banner.tsx'
import classes from './frame.module.css'
import { Header } from './header.tsx'
import { MissingPartBanner } from './missing-part-banner.tsx'
import { SiteBanner } from './site-banner.tsx'

// No overlay is visible at first, so the browser loads their code after it has drawn the page.
const Overlays = lazyPart(async () => (await import('./overlays.tsx')).Overlays)

// The first paint does not wait for the title and the icon of the browser's tab.
const TabStatus = lazyPart(async () => (await import('../browser-tab/tab-status.tsx')).TabStatus)

export function Frame() {
  const { live, ticker, shortcuts } = useServices()
  const router = useRouter()
  useEffect(() => live.start(), [live])
  useEffect(() => ticker.start(), [ticker])
  const [dialog, setDialog] = useState<'help' | 'palette'>()
  const isPainted = useAfterPaint(useDeferredValue(!useGroups().isPending))
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => {
      if ((event.ctrlKey || event.metaKey) && !event.altKey && event.key.toLowerCase() === 'k') {
        event.preventDefault()
        setDialog('palette')
        return
      }
      // Until the silence form has loaded, the first letters of a comment would act as shortcuts of the page before it.
      const { status, location } = router.state
      if (status !== 'pending' || location.pathname !== '/silences/new') shortcuts.handle(event)
    }
    document.addEventListener('keydown', onKeyDown)
    return () => document.removeEventListener('keydown', onKeyDown)
  }, [shortcuts, router])
  const openHelp = (): void => setDialog('help')
  useShortcuts([{ key: '?', label: t`Help and settings`, run: openHelp }])

  const isWall = useLocation({ select: ({ pathname }) => pathname === '/wall' })
  if (isWall) {
    return (
      <main>
        <MissingPartBanner />
        <Outlet />
        <Suspense>
          <TabStatus />
        </Suspense>
      </main>
    )
  }
  return (
    <>
      {/* This is a button because the router would interpret a link to `#main` as the URL of a page. */}
      <button type="button" className={classes.skip} onClick={focusMain}>{t`Skip to content`}</button>
      <Header isPainted={isPainted} onHelp={openHelp} />
      <SiteBanner />
      <ConnectionBanner />
      <MissingPartBanner />
      <main id="main" tabIndex={-1} className={classes.main}>
        <Outlet />
      </main>
      <PageDialog />
      <Suspense>
        {(isPainted || dialog !== undefined) && <Overlays dialog={dialog} onClose={() => setDialog(undefined)} />}
      </Suspense>
      <Suspense>
        <TabStatus />
      </Suspense>
    </>
  )
}

/** Renders `Services.dialog` until the user leaves the page. */
function PageDialog() {
  const { dialog } = useServices()
  const path = useLocation({ select: ({ pathname }) => pathname })
  // biome-ignore lint/correctness/useExhaustiveDependencies: the dialog belongs to the page with this path
  useEffect(() => () => dialog.set(undefined), [dialog, path])
  return <Suspense>{useObservable(dialog)}</Suspense>
}

function focusMain(): void {
  document.querySelector<HTMLElement>('#main')?.focus()
}
