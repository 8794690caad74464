// The JSON of /api/tocsin/v1/views. Other folders import these types from schema.ts.

/** An alert is active, or suppressed in one or several ways. */
export type WireViewState = 'active' | 'silenced' | 'inhibited' | 'muted'

/** The response of GET /api/tocsin/v1/views: the views of the Alerts page that everyone sees. They are in the file of `--web.views-file`. */
export interface WireViews {
  /** The name of the view that the page shows first. */
  readonly default?: string
  /** The URL of Grafana, for links to the panels of alerts. */
  readonly grafanaUrl?: string
  /** How the page shows certain labels, by their names. */
  readonly labels?: Readonly<Record<string, WireLabelStyle>>
  /** The names of the annotations that the details of an alert show before the others, and of those that they show only on request. */
  readonly annotations?: { readonly first: readonly string[]; readonly hidden: readonly string[] }
  /**
   * The URLs of tickets in the comments of silences, by what stands before the number of a ticket, such as `OPS-`. In a URL, `{ticket}` stands for
   * the whole ticket, and `{number}` for its number.
   */
  readonly tickets?: Readonly<Record<string, string>>
  readonly views: readonly WireView[]
}

/** A named selection of alerts. An absent property has the default of the Alerts page. */
export interface WireView {
  readonly name: string
  /** Matchers such as `team="db"`. The view shows alerts that match all of them. */
  readonly matchers: readonly string[]
  /** A regular expression for the whole name of a receiver. */
  readonly receiver?: string
  readonly states?: readonly WireViewState[]
  /** The labels to group by. An empty list makes one group of all alerts. Absent for the groups of the routes. */
  readonly groupBy?: readonly string[]
  readonly order?: 'severity' | 'newest' | 'oldest' | 'name'
  /** The labels that each line shows in columns. By default, a line shows the labels in which its alert differs from the others of its group. */
  readonly columns?: readonly string[]
  /** Labels that only the details of an alert show. */
  readonly hidden?: readonly string[]
  readonly density?: 'normal' | 'compact'
}

/** How the page shows the values of a label. */
export interface WireLabelStyle {
  /** The URL of a value, in which `{value}` stands for the value. */
  readonly link?: string
  /** The colours of certain values. */
  readonly colors?: Readonly<Record<string, WireColor>>
}

export type WireColor = 'red' | 'orange' | 'yellow' | 'green' | 'blue' | 'purple' | 'gray'
