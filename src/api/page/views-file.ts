// Reads the file of --web.views-file: the views of the Alerts page that everyone sees.

import { statSync } from 'node:fs'
import { errorMessage } from '../../model/error-message.ts'
import { decodeText, readConfigText } from '../../platform/schema/decode-text.ts'
import { type Infer, member, optional } from '../../platform/schema/field.ts'
import { list, listOrEmpty, mapOf } from '../../platform/schema/fields/collection-fields.ts'
import { checkLabelName, labelNames, matchers } from '../../platform/schema/fields/label-fields.ts'
import { object } from '../../platform/schema/fields/object.ts'
import { choice, regexp, text } from '../../platform/schema/fields/text-fields.ts'
import type { WireLabelStyle, WireViews } from '../tocsin/views-schema.ts'

const states = ['active', 'silenced', 'inhibited', 'muted'] as const
const orders = ['severity', 'newest', 'oldest', 'name'] as const
const densities = ['normal', 'compact'] as const
const colors = ['red', 'orange', 'yellow', 'green', 'blue', 'purple', 'gray'] as const

const view = object(
  'a view',
  {
    name: member(text, 'The name in the menu of the page.'),
    matchers: member(matchers, 'The view shows alerts that match all of these matchers.'),
    search: member(text, 'The view shows alerts that have all of these words in their labels or texts.'),
    receiver: member(regexp, 'The view shows alerts of receivers whose whole name matches this regular expression.'),
    states: member(
      optional(list(choice(states, { what: 'state' }))),
      'The view shows alerts in these states. By default, it shows active alerts.',
    ),
    group_by: member(
      labelNames,
      'The labels by which the view groups the alerts. By default, it has the groups of the routes. An empty list makes one group of all alerts.',
    ),
    order: member(choice(orders, { what: 'sort order' }), 'The order of groups and alerts. The default is severity.'),
    columns: member(
      labelNames,
      'The labels that each line shows in columns. By default, a line shows the labels in which its alert differs from the others of its group.',
    ),
    hidden_labels: member(labelNames, 'Labels that only the details of an alert show.'),
    density: member(choice(densities, { what: 'density' }), 'The height of the lines. The default is normal.'),
  },
  {
    finish(value, complain) {
      if (value.name === '') complain(undefined, 'a view has no name', 'Add a name, such as name: Databases.')
      return value
    },
    restore: (value) => value,
  },
)

const labelStyle = object(
  'a label',
  {
    link: member(text, 'The URL of a value. {value} stands for the value.'),
    colors: member(mapOf(choice(colors, { what: 'colour' })), 'The colours of certain values of the label.'),
  },
  {
    finish(value, complain) {
      if (value.link !== '' && !isTemplate(value.link, ['value']))
        complain('link', 'this is not an HTTP URL with {value}', 'Write it as in https://wiki.example.org/{value}.')
      return value
    },
    restore: (value) => value,
  },
)

const annotationOrder = object('the annotations', {
  first: member(listOrEmpty(text), 'Annotations that the details of an alert show before the others, in this order.'),
  hidden: member(listOrEmpty(text), 'Annotations that the details of an alert show only on request.'),
})

/** Whether a text is an HTTP URL that contains one of the placeholders. */
function isTemplate(url: string, placeholders: readonly string[]): boolean {
  return /^https?:\/\/./.test(url) && placeholders.some((name) => url.includes(`{${name}}`))
}

/** The file. Its generated JSON schema is config/views.schema.json. */
export const viewsFile = object(
  'the views',
  {
    banner: member(
      text,
      'A line of text below the header of the web page, such as "This is staging". URLs in it become links.',
    ),
    default: member(text, 'The name of the view that the page shows first.'),
    grafana_url: member(
      text,
      'The URL of Grafana, for links to the panels of alerts. By default, it is taken from the alerts that Grafana sends.',
    ),
    labels: member(
      mapOf(labelStyle, { key: checkLabelName }),
      'How the page shows certain labels: with links, and in colours.',
    ),
    annotations: member(optional(annotationOrder), 'Which annotations the page shows first, and which it hides.'),
    tickets: member(
      mapOf(text),
      'Links for tickets in the comments of silences. A key is what stands before the number of a ticket, such as OPS-. In the URL, {ticket} stands for the ticket, and {number} for its number.',
    ),
    views: member(listOrEmpty(view), 'The views, in the order of the menu.'),
  },
  {
    finish(value, complain) {
      const names = value.views.map(({ name }) => name)
      const repeated = names.find((name, index) => name !== '' && names.indexOf(name) < index)
      if (repeated !== undefined)
        complain('views', `two views have the name ${JSON.stringify(repeated)}`, 'Rename one of them.')
      if (value.grafanaUrl !== '' && !/^https?:\/\/./.test(value.grafanaUrl))
        complain('grafana_url', 'this is not an HTTP URL', 'Write the whole URL, such as https://grafana.example.org.')
      const invalid = [...value.tickets].find(([, url]) => !isTemplate(url, ['ticket', 'number']))
      if (invalid !== undefined)
        complain(
          'tickets',
          `the link of ${JSON.stringify(invalid[0])} is not an HTTP URL with {ticket} or {number}`,
          'Write it as in https://tracker.example.org/browse/{ticket}.',
        )
      if (value.default !== '' && !names.includes(value.default))
        complain('default', `there is no view ${JSON.stringify(value.default)}`, `The views are: ${names.join(', ')}.`)
      return value
    },
    restore: (value) => value,
  },
)

/**
 * Parses the file.
 * @throws a ConfigError that lists all problems
 */
export function parseViews(source: string, file: string): WireViews {
  const {
    banner,
    default: first,
    grafanaUrl,
    labels,
    annotations,
    tickets,
    views,
  } = decodeText(viewsFile, { text: source, file })
  return {
    ...(banner === '' ? {} : { banner }),
    ...(first === '' ? {} : { default: first }),
    ...(grafanaUrl === '' ? {} : { grafanaUrl }),
    ...(labels.size > 0 && {
      labels: Object.fromEntries([...labels].map(([name, each]) => [name, toWireStyle(each)])),
    }),
    ...(annotations !== undefined && { annotations }),
    ...(tickets.size > 0 && { tickets: Object.fromEntries(tickets) }),
    views: views.map(toWireView),
  }
}

function toWireView({
  name,
  matchers,
  search,
  receiver,
  states,
  groupBy,
  order,
  columns,
  hiddenLabels,
  density,
}: Infer<typeof view>): WireViews['views'][number] {
  return {
    name,
    matchers: matchers.map(String),
    ...(search === '' ? {} : { search }),
    ...(receiver === undefined ? {} : { receiver: receiver.source }),
    ...(states === undefined ? {} : { states: states.filter((state) => state !== '') }),
    ...(groupBy === undefined ? {} : { groupBy }),
    ...(order === '' ? {} : { order }),
    ...(columns === undefined ? {} : { columns }),
    ...(hiddenLabels === undefined ? {} : { hidden: hiddenLabels }),
    ...(density === '' ? {} : { density }),
  }
}

function toWireStyle({ link, colors }: Infer<typeof labelStyle>): WireLabelStyle {
  const named = [...colors].flatMap(([value, color]) => (color === '' ? [] : [[value, color] as const]))
  return { ...(link !== '' && { link }), ...(named.length > 0 && { colors: Object.fromEntries(named) }) }
}

export class ViewsFile {
  readonly #file: string
  readonly #onInvalid: (error: unknown) => void
  #views: WireViews = { views: [] }
  /** The size and the modification time of the file when it was read. */
  #stamp = ''
  #problem: string | undefined

  /**
   * @param file the path of the file, or '' if there is none
   * @param onInvalid called when the file cannot be read or has mistakes. The previous views stay in use
   */
  constructor(file: string, onInvalid: (error: unknown) => void) {
    this.#file = file
    this.#onInvalid = onInvalid
    this.read()
  }

  /** Why the present file is not in use. Undefined if it is. */
  get problem(): string | undefined {
    this.read()
    return this.#problem
  }

  /** Returns the views. Reads the file again if it has changed. */
  read(): WireViews {
    if (this.#file === '') return this.#views
    const stat = statSync(this.#file, { throwIfNoEntry: false })
    const stamp = `${stat?.ino} ${stat?.size} ${stat?.mtimeMs}`
    if (stamp === this.#stamp) return this.#views
    this.#stamp = stamp
    try {
      this.#views = parseViews(readConfigText(this.#file, '--web.views-file'), this.#file)
      this.#problem = undefined
    } catch (error) {
      this.#problem = errorMessage(error)
      this.#onInvalid(error)
    }
    return this.#views
  }
}
