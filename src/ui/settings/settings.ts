// The user's settings, which the page persists in the browser's storage.

import type { WireView } from '../../api/tocsin/views-schema.ts'
import { Observable } from '../observable.ts'
import { attempt } from './attempt.ts'
import {
  formatNotificationSettings,
  type NotificationsByView,
  parseNotificationSettings,
} from './notification-settings.ts'
import { formatViews, parseViews } from './saved-views.ts'

export type TimeZone = 'local' | 'UTC'
export type Theme = 'auto' | 'light' | 'dark'

export class Settings {
  /** The time zone of all times that the page shows or the user enters. */
  readonly timeZone: Observable<TimeZone>
  readonly theme: Observable<Theme>
  /** The creator of the last silence that the user saved in this browser. '' when there is none. */
  readonly creator: Observable<string>
  readonly notifications: Observable<NotificationsByView>
  /** Whether the Alerts page shows the counts of labels. */
  readonly hasLabelPanel: Observable<boolean>
  /** Whether it shows the chart of the last day. */
  readonly hasChart: Observable<boolean>
  /** The views of the Alerts page that the user has saved. */
  readonly views: Observable<readonly WireView[]>

  constructor() {
    this.timeZone = persisted('tocsin-time-zone', (text) => (text === 'UTC' ? 'UTC' : 'local'))
    this.theme = persisted('tocsin-color-scheme', (text) => (text === 'light' || text === 'dark' ? text : 'auto'))
    this.creator = persisted('tocsin-creator', (text) => text ?? '')
    this.notifications = persisted('tocsin-notifications', parseNotificationSettings, formatNotificationSettings)
    this.hasLabelPanel = persisted('tocsin-label-panel', (text) => text === 'true')
    this.hasChart = persisted('tocsin-chart', (text) => text === 'true')
    this.views = persisted('tocsin-views', (text) => (text === null ? [] : parseViews(text)), formatViews)
  }
}

/** @param parse converts the stored text, which is null when nothing is stored, to a value */
function persisted<T>(
  key: string,
  parse: (text: string | null) => T,
  format: (value: T) => string = String,
): Observable<T> {
  // With cookies blocked, merely reading `localStorage` throws.
  const observable = new Observable(attempt(() => parse(localStorage.getItem(key))) ?? parse(null))
  observable.subscribe(() => attempt(() => localStorage.setItem(key, format(observable.value))))
  return observable
}
