// Maps URLs to pages. As in Alertmanager, the path is in the fragment of the URL, so links to Alertmanager's pages also
// work in Tocsin.

import { createHashHistory, createRootRoute, createRoute, createRouter, redirect } from '@tanstack/react-router'
import { Frame } from './components/frame/frame.tsx'
import { NotFoundPage } from './components/frame/not-found-page.tsx'
import { PageError } from './components/frame/page-error.tsx'
import { lazyPage } from './loading/lazy-part.ts'
import { AlertsPage } from './pages/alerts/alerts-page.tsx'
import { HomePage } from './pages/home/home-page.tsx'
import { loadRegexps } from './regexps/re2js-on-demand.ts'
import { formatUrlSearch, parseUrlSearch, type SearchParams } from './url-search.ts'

/** Accepts all search parameters, because each page parses its own. */
function validateSearch(search: Record<string, unknown>): SearchParams {
  return search as SearchParams // parseUrlSearch returns SearchParams
}

const root = createRootRoute({ component: Frame, notFoundComponent: NotFoundPage, validateSearch })

const home = createRoute({
  getParentRoute: () => root,
  path: '/',
  beforeLoad: ({ search }) => {
    if (Object.keys(search).length > 0) throw redirect({ to: '/alerts', search, replace: true })
  },
  component: HomePage,
})

const alerts = createRoute({
  getParentRoute: () => root,
  path: '/alerts',
  // The page needs the regular expression engine only if its URL contains a regular expression, or the name of a view
  // that may have one.
  beforeLoad: async ({ search: { filter = [], receiver = [], view } }) => {
    if (
      view !== undefined ||
      filter.some((text) => text.includes('~')) ||
      receiver.some((text) => /[^\w -]/.test(text))
    )
      await tryToLoadRegexps()
  },
  // Most visits begin here, so this page does not wait for a second round of downloads.
  component: AlertsPage,
})

const acknowledge = createRoute({
  getParentRoute: () => root,
  path: '/acknowledge/$group',
  component: lazyPage(async () => (await import('./pages/acknowledge/acknowledge-page.tsx')).AcknowledgePage),
})

const wall = createRoute({
  getParentRoute: () => root,
  path: '/wall',
  component: lazyPage(async () => (await withRegexps(import('./pages/wall/wall-page.tsx'))).WallPage),
})

const matrix = createRoute({
  getParentRoute: () => root,
  path: '/matrix',
  component: lazyPage(async () => (await withRegexps(import('./pages/matrix/matrix-page.tsx'))).MatrixPage),
})

const silences = createRoute({
  getParentRoute: () => root,
  path: '/silences',
  component: lazyPage(async () => (await withRegexps(import('./pages/silences/silences-page.tsx'))).SilencesPage),
})

const newSilence = createRoute({
  getParentRoute: () => root,
  path: '/silences/new',
  component: lazyPage(
    async () => (await withRegexps(import('./pages/silence-form/new-silence-page.tsx'))).NewSilencePage,
  ),
})

const silence = createRoute({
  getParentRoute: () => root,
  path: '/silences/$silenceId',
  component: lazyPage(async () => (await withRegexps(import('./pages/silences/silence-page.tsx'))).SilencePage),
})

const editSilence = createRoute({
  getParentRoute: () => root,
  path: '/silences/$silenceId/edit',
  component: lazyPage(
    async () => (await withRegexps(import('./pages/silence-form/edit-silence-page.tsx'))).EditSilencePage,
  ),
})

const calendar = createRoute({
  getParentRoute: () => root,
  path: '/silences/calendar',
  component: lazyPage(async () => (await withRegexps(import('./pages/calendar/calendar-page.tsx'))).CalendarPage),
})

const newSchedule = createRoute({
  getParentRoute: () => root,
  path: '/silences/schedules/new',
  component: lazyPage(
    async () => (await withRegexps(import('./pages/schedule-form/schedule-pages.tsx'))).NewSchedulePage,
  ),
})

const editSchedule = createRoute({
  getParentRoute: () => root,
  path: '/silences/schedules/$scheduleId',
  component: lazyPage(
    async () => (await withRegexps(import('./pages/schedule-form/schedule-pages.tsx'))).EditSchedulePage,
  ),
})

const history = createRoute({
  getParentRoute: () => root,
  path: '/history',
  beforeLoad: async ({ search: { filter = [] } }) => {
    if (filter.some((text) => text.includes('~'))) await tryToLoadRegexps()
  },
  component: lazyPage(async () => (await import('./pages/history/history-page.tsx')).HistoryPage),
})

const timeline = createRoute({
  getParentRoute: () => root,
  path: '/history/timeline',
  component: lazyPage(async () => (await withRegexps(import('./pages/history/timeline-page.tsx'))).TimelinePage),
})

const report = createRoute({
  getParentRoute: () => root,
  path: '/history/report',
  component: lazyPage(async () => (await withRegexps(import('./pages/report/report-page.tsx'))).ReportPage),
})

const onCall = createRoute({
  getParentRoute: () => root,
  path: '/on-call',
  component: lazyPage(async () => (await import('./pages/on-call/on-call-page.tsx')).OnCallPage),
})

const routes = createRoute({
  getParentRoute: () => root,
  path: '/routes',
  component: lazyPage(async () => (await withRegexps(import('./pages/routes/routes-page.tsx'))).RoutesPage),
})

const simulation = createRoute({
  getParentRoute: () => root,
  path: '/simulation',
  component: lazyPage(async () => (await withRegexps(import('./pages/simulation/simulation-page.tsx'))).SimulationPage),
})

const status = createRoute({
  getParentRoute: () => root,
  path: '/status',
  component: lazyPage(async () => (await import('./pages/status/status-page.tsx')).StatusPage),
})

/**
 * Loads the regular expression engine together with a page that uses the matchers of silences or routes, or matchers
 * from its URL.
 */
async function withRegexps<T>(page: Promise<T>): Promise<T> {
  const [loaded] = await Promise.all([page, loadRegexps()])
  return loaded
}

/** Without the engine, a page marks the matchers that need it as errors, and still shows what it knows. */
function tryToLoadRegexps(): Promise<void> {
  return loadRegexps().catch(reportError)
}

/** Creates the router. It uses the browser's history, so the Back button works. */
export function createPageRouter() {
  return createRouter({
    routeTree: root.addChildren([
      home,
      alerts,
      acknowledge,
      wall,
      matrix,
      silences,
      newSilence,
      silence,
      editSilence,
      calendar,
      newSchedule,
      editSchedule,
      history,
      timeline,
      report,
      onCall,
      routes,
      simulation,
      status,
    ]),
    history: createHashHistory(),
    parseSearch: parseUrlSearch,
    stringifySearch: formatUrlSearch,
    trailingSlash: 'never',
    scrollRestoration: true,
    defaultPreload: 'intent',
    defaultErrorComponent: PageError,
  })
}

declare module '@tanstack/react-router' {
  interface Register {
    router: ReturnType<typeof createPageRouter>
  }
}
