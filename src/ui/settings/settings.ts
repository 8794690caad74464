// The user's settings, which the page persists in the browser's storage.

import type { WireView } from '../../api/tocsin/views-schema.ts'
import type { Observable } from '../observable.ts'
import {
  formatNotificationSettings,
  type NotificationsByView,
  parseNotificationSettings,
} from './notification-settings.ts'
import { formatViews, parseViews } from './saved-views.ts'
import { StoredSetting } from './stored-setting.ts'

export type TimeZone = 'local' | 'UTC'
export type Theme = 'auto' | 'light' | 'dark'

export class Settings {
  /** The time zone of all times that the page shows or the user enters. */
  readonly timeZone: Observable<TimeZone>
  readonly theme: Observable<Theme>
  /** The creator of the last silence that the user saved in this browser. '' when there is none. */
  readonly creator: Observable<string>
  readonly notifications: StoredSetting<NotificationsByView>
  /** Whether the Alerts page shows the counts of labels. */
  readonly hasLabelPanel: Observable<boolean>
  /** Whether it shows the chart of the last day. */
  readonly hasChart: Observable<boolean>
  /** The views of the Alerts page that the user has saved. */
  readonly views: StoredSetting<readonly WireView[]>

  constructor() {
    this.timeZone = new StoredSetting('tocsin-time-zone', (text) => (text === 'UTC' ? 'UTC' : 'local'))
    this.theme = new StoredSetting('tocsin-color-scheme', (text) =>
      text === 'light' || text === 'dark' ? text : 'auto',
    )
    this.creator = new StoredSetting('tocsin-creator', (text) => text ?? '')
    this.notifications = new StoredSetting(
      'tocsin-notifications',
      parseNotificationSettings,
      formatNotificationSettings,
    )
    this.hasLabelPanel = new StoredSetting('tocsin-label-panel', (text) => text === 'true')
    this.hasChart = new StoredSetting('tocsin-chart', (text) => text === 'true')
    this.views = new StoredSetting('tocsin-views', (text) => (text === null ? [] : parseViews(text)), formatViews)
  }

  /** Takes over the lists that another tab has changed. A time zone or a name must not change under an open form. */
  refresh(): void {
    this.notifications.refresh()
    this.views.refresh()
  }
}
