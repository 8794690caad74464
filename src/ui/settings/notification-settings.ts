// The settings of desktop notifications.

import { type Severity, severities } from '../alerts/severity.ts'

export interface NotificationSettings {
  readonly isEnabled: boolean
  /** Alerts that are less severe cause no notification. */
  readonly minSeverity: Severity
  readonly hasSound: boolean
  /**
   * The hours of the day at which the quiet hours begin and end, in the time zone of the browser. Equal if there are
   * none.
   */
  readonly quietFrom: number
  readonly quietTo: number
}

const defaults: NotificationSettings = {
  isEnabled: false,
  minSeverity: 'critical',
  hasSound: false,
  quietFrom: 0,
  quietTo: 0,
}

/** The settings of each view, by its name. The name '' has those for everything else. */
export type NotificationsByView = ReadonlyMap<string, NotificationSettings>

/** Returns the settings that apply while a view is open. */
export function notificationsOf(all: NotificationsByView, viewName = ''): NotificationSettings {
  return all.get(viewName) ?? all.get('') ?? defaults
}

/** Returns the text for the browser's storage. */
export function formatNotificationSettings(all: NotificationsByView): string {
  return JSON.stringify([...all])
}

/**
 * Parses the text in the browser's storage. Replaces invalid settings by their defaults.
 * @throws if the text is not a list of pairs
 */
export function parseNotificationSettings(text: string | null): NotificationsByView {
  const stored = new Map<string, unknown>(JSON.parse(text ?? '[]'))
  return new Map([...stored].map(([name, settings]) => [name, toSettings(Object(settings))]))
}

function toSettings(stored: Partial<Record<keyof NotificationSettings, unknown>>): NotificationSettings {
  return {
    isEnabled: stored.isEnabled === true,
    minSeverity: severities.find((severity) => severity === stored.minSeverity) ?? defaults.minSeverity,
    hasSound: stored.hasSound === true,
    quietFrom: hourOf(stored.quietFrom),
    quietTo: hourOf(stored.quietTo),
  }
}

function hourOf(value: unknown): number {
  return typeof value === 'number' && Number.isInteger(value) && value >= 0 && value < 24 ? value : 0
}
