// The JSON that describes a window of the alerts. Other folders import these types from schema.ts.

/** The numbers of all alerts that match the parameters of the request, each counted once. */
export interface WireAlertWindow {
  /** The number of alerts in any state. */
  readonly matching: number
  /** The number of alerts in the requested states. */
  readonly total: number
  /** The number of alerts in each state, whether or not it was requested. An alert can be in several. */
  readonly states: WireStateCounts
  /** The number of alerts in the requested states, by severity. */
  readonly severities: WireSeverityCounts
  /** The number of groups with alerts in the requested states. */
  readonly groups: number
  /** The receivers of all groups, whether or not they match. */
  readonly receivers: readonly string[]
  /** With the parameter `group_by`: the groups by these labels that the window has alerts of. A key is the JSON array of a group's values. */
  readonly regrouped?: Readonly<Record<string, WireGroupWindow>>
  /** With `labels=true`: the labels of the alerts in the requested states. */
  readonly labels?: readonly WireLabelCounts[]
}

/** How often a label and its values occur. */
export interface WireLabelCounts {
  readonly name: string
  /** The number of alerts with this label. */
  readonly count: number
  /** The number of different values. */
  readonly distinct: number
  /** The number of alerts with each of the 100 most frequent values. */
  readonly values: Readonly<Record<string, number>>
}

export interface WireStateCounts {
  readonly active: number
  readonly silenced: number
  readonly inhibited: number
  readonly muted: number
}

export interface WireSeverityCounts {
  readonly critical: number
  readonly warning: number
  readonly info: number
  readonly other: number
}

/** What a group has besides the alerts that are listed. */
export interface WireGroupWindow {
  /** How many further alerts of the group match, and are in the requested states. */
  readonly more: number
  /** The number of all these alerts, by severity. */
  readonly severities: WireSeverityCounts
}
