// The JSON of /api/tocsin/v1/views.

import * as v from 'valibot'
import * as w from '../wire.ts'

export const WireViewState = w.named('ViewState', 'An alert is active, or suppressed in one or several ways.', v.picklist(['active', 'silenced', 'inhibited', 'muted']))
export type WireViewState = w.Json<typeof WireViewState>

export const WireColor = w.named('Color', undefined, v.picklist(['red', 'orange', 'yellow', 'green', 'blue', 'purple', 'gray']))
export type WireColor = w.Json<typeof WireColor>

export const WireLabelStyle = w.component('LabelStyle', 'How the page shows the values of a label.', {
  link: w.optional(w.text, 'The URL of a value, in which `{value}` stands for the value.'),
  colors: w.optional(w.map(WireColor), 'The colours of certain values.'),
})
export type WireLabelStyle = w.Json<typeof WireLabelStyle>

export const WireView = w.component('View', 'A named selection of alerts. An absent property has the default of the Alerts page.', {
  name: w.text,
  matchers: w.about(w.list(w.text), 'Matchers such as `team="db"`. The view shows alerts that match all of them.'),
  search: w.optional(w.text, 'Words that the alerts have in their labels or texts.'),
  receiver: w.optional(w.text, 'A regular expression for the whole name of a receiver.'),
  states: w.optional(w.list(WireViewState)),
  groupBy: w.optional(w.list(w.text), 'The labels to group by. An empty list makes one group of all alerts. Absent for the groups of the routes.'),
  order: w.optional(v.picklist(['severity', 'newest', 'oldest', 'name'])),
  columns: w.optional(w.list(w.text), 'The labels that each line shows in columns. By default, a line shows the labels in which its alert differs from the others of its group.'),
  hidden: w.optional(w.list(w.text), 'Labels that only the details of an alert show.'),
  density: w.optional(v.picklist(['normal', 'compact'])),
})
export type WireView = w.Json<typeof WireView>

export const WireViews = w.component(
  'Views',
  'The response of GET /api/tocsin/v1/views: the views of the Alerts page that everyone sees. They are in the file of `--web.views-file`.',
  {
    banner: w.optional(w.text, 'A line of text that the page shows below its header.'),
    default: w.optional(w.text, 'The name of the view that the page shows first.'),
    grafanaUrl: w.optional(w.text, 'The URL of Grafana, for links to the panels of alerts.'),
    labels: w.optional(w.map(WireLabelStyle), 'How the page shows certain labels, by their names.'),
    annotations: w.optional(
      w.object({ first: w.list(w.text), hidden: w.list(w.text) }),
      'The names of the annotations that the details of an alert show before the others, and of those that they show only on request.',
    ),
    tickets: w.optional(
      w.map(w.text),
      'The URLs of tickets in the comments of silences, by what stands before the number of a ticket, such as `OPS-`. In a URL, `{ticket}` stands for the whole ticket, and `{number}` for its number.',
    ),
    views: w.list(WireView),
  },
)
export type WireViews = w.Json<typeof WireViews>
