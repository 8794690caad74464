// The objects that the whole page shares. main.tsx creates them once, and components read them with useServices(). A
// service exposes its state as an Observable, so a change renders only the components that read this state. See
// docs/architecture/web-page.md.

import { QueryClient } from '@tanstack/react-query'
import { createContext, type ReactNode, useContext } from 'react'
import type { WireSeverityCounts } from '../api/tocsin/window/window-schema.ts'
import type { WireAlert } from '../api/v2/schema.ts'
import { ApiClient } from './api/client.ts'
import { Connection } from './api/connection.ts'
import { currentCsrfToken } from './api/identity-query.ts'
import { LiveUpdates } from './api/live-updates.ts'
import { OwnWrites } from './api/own-writes.ts'
import { Shortcuts } from './components/shortcuts/shortcuts.ts'
import { Ticker } from './components/time/ticker.ts'
import { Toasts } from './components/toasts/toasts.ts'
import { Observable } from './observable.ts'
import { PageClock } from './page-clock.ts'
import { Settings } from './settings/settings.ts'

export interface Services {
  readonly clock: PageClock
  readonly ticker: Ticker
  readonly client: ApiClient
  readonly connection: Connection
  readonly live: LiveUpdates
  readonly ownWrites: OwnWrites
  readonly queries: QueryClient
  readonly settings: Settings
  readonly toasts: Toasts
  readonly shortcuts: Shortcuts
  /**
   * A dialog that the frame renders, because the component that has opened it may vanish: a storm can push an alert's
   * line out of the list while someone types a note for it.
   */
  readonly dialog: Observable<ReactNode>
  /** Whether code or styles that the page loads on demand have failed to load. */
  readonly isPartMissing: Observable<boolean>
  /** The name of the open page. The title of the browser's tab contains it. */
  readonly pageName: Observable<string>
  /** The alerts of the open page. Undefined when the page has no filter for alerts. */
  readonly viewAlerts: Observable<ViewAlerts | undefined>
}

/**
 * The alerts of a view, which the browser's tab and desktop notifications are about. Both lists are from the same
 * response.
 */
export interface ViewAlerts {
  /** Absent if the view has no name. */
  readonly viewName?: string | undefined
  /** The active alerts that match the filter. */
  readonly active: readonly WireAlert[]
  /** The number of active alerts. It is greater than that of `active` if the server has not sent all of them. */
  readonly count: number
  /** The number of active alerts that no one has acknowledged, including those that the server has not sent. */
  readonly unanswered?: WireSeverityCounts | undefined
  /** Whether the filter has a fault, so that it may miss alerts. */
  readonly isFaulty?: boolean
  /** Whether the server has sent only some of its alerts. */
  readonly isWindow: boolean
  /** All alerts of the response. */
  readonly all: readonly WireAlert[]
}

/** @param root URL of the folder that contains the page, with a trailing slash */
export function createServices(root: URL): Services {
  const clock = new PageClock()
  const queries = new QueryClient({
    defaultOptions: {
      // LiveUpdates decides when to refetch data. Until then the page keeps the old data, even while the server is
      // unreachable.
      queries: {
        staleTime: Number.POSITIVE_INFINITY,
        gcTime: Number.POSITIVE_INFINITY,
        retry: false,
        networkMode: 'always',
      },
      mutations: { networkMode: 'always' },
    },
  })
  const connection = new Connection(clock, queries)
  const client: ApiClient = new ApiClient({
    root,
    clock,
    onOutcome: (outcome) => connection.requestEnded(outcome),
    csrfToken: () => currentCsrfToken(client, queries),
  })
  return {
    clock,
    ticker: new Ticker(clock),
    client,
    connection,
    queries,
    live: new LiveUpdates({ clock, client, connection, queries }),
    ownWrites: new OwnWrites(clock),
    settings: new Settings(),
    toasts: new Toasts(),
    shortcuts: new Shortcuts(),
    dialog: new Observable<ReactNode>(undefined),
    isPartMissing: new Observable(false),
    pageName: new Observable(''),
    viewAlerts: new Observable<ViewAlerts | undefined>(undefined),
  }
}

const ServicesContext = createContext<Services | undefined>(undefined)

interface ServicesProviderProps {
  readonly services: Services
  readonly children: ReactNode
}

export function ServicesProvider({ services, children }: ServicesProviderProps) {
  return <ServicesContext value={services}>{children}</ServicesContext>
}

/** Returns the services. Throws an error when the component is not inside a ServicesProvider. */
export function useServices(): Services {
  const services = useContext(ServicesContext)
  if (services === undefined) throw new Error('useServices needs a ServicesProvider')
  return services
}
