// The JSON of the views that the user has saved. The browser's storage contains it, and the user can export and import
// it. The server also accepts it as the file of --web.views-file, so the names of the keys are those of that file.

import { t } from '@lingui/core/macro'
import type { WireView } from '../../api/tocsin/views-schema.ts'

export function formatViews(views: readonly WireView[]): string {
  const file = {
    views: views.map(({ groupBy, hidden, ...view }) => ({ ...view, group_by: groupBy, hidden_labels: hidden })),
  }
  return JSON.stringify(file, undefined, 2)
}

/** Returns the views with these added. One with the name of an existing view takes its place. */
export function withViews(views: readonly WireView[], added: readonly WireView[]): readonly WireView[] {
  return [...new Map([...views, ...added].map((view) => [view.name, view])).values()]
}

/** @throws an Error with a message for the user, if the text is not a list of views */
export function parseViews(text: string): readonly WireView[] {
  const file = parseJson(text)
  if (!isObject(file) || !Array.isArray(file.views)) throw new Error(t`The file does not contain a list of views.`)
  return file.views.map((view: unknown, index) => {
    if (!isObject(view) || typeof view.name !== 'string' || view.name === '')
      throw new Error(t`View ${index + 1} in the file has no name.`)
    const { name, search, receiver, order, density } = view
    const columns = stringsOf(view.columns)
    const hidden = stringsOf(view.hidden_labels)
    const states = stringsOf(view.states)
    const groupBy = stringsOf(view.group_by)
    // The page ignores states, orders and densities that it does not know.
    return {
      name,
      matchers: stringsOf(view.matchers) ?? [],
      ...(typeof search === 'string' ? { search } : {}),
      ...(typeof receiver === 'string' ? { receiver } : {}),
      ...(states === undefined ? {} : { states }),
      ...(groupBy === undefined ? {} : { groupBy }),
      ...(typeof order === 'string' ? { order } : {}),
      ...(columns === undefined ? {} : { columns }),
      ...(hidden === undefined ? {} : { hidden }),
      ...(typeof density === 'string' ? { density } : {}),
    } as WireView
  })
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    throw new Error(t`The file is not valid JSON.`)
  }
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null
}

function stringsOf(value: unknown): readonly string[] | undefined {
  return Array.isArray(value) ? value.filter((item) => typeof item === 'string') : undefined
}
