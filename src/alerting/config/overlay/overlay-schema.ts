// The schema of the overlay: a second file with the keys that only Tocsin knows, for a main file that Alertmanager or
// the Prometheus Operator reads too. Every key that is marked with `isExtension` can be in it, at the same place as in
// the main file.

import { type Field, type Infer, type Members, member } from '../../../platform/schema/field.ts'
import { listOrEmpty } from '../../../platform/schema/fields/collection-fields.ts'
import { matchers } from '../../../platform/schema/fields/label-fields.ts'
import { listOfEntries } from '../../../platform/schema/fields/list-of-entries.ts'
import { object } from '../../../platform/schema/fields/object.ts'
import { opaque } from '../../../platform/schema/fields/opaque.ts'
import { text } from '../../../platform/schema/fields/text-fields.ts'
import { routeMembers } from '../../routing/route-schema.ts'
import { configFile } from '../schema/config-schema.ts'
import { receiverField } from '../schema/receiver-schema.ts'

const { include, receivers: _receivers, route: _route, ...sections } = configFile.members

/**
 * Alertmanager knows these keys, but the overlay has them too: a main file cannot define a rota, and so cannot refer to
 * one. As sections of the file, their entries are added to those of the main file.
 */
export const intervalKeys: readonly string[] = ['time_intervals', 'mute_time_intervals', 'active_time_intervals']

/**
 * The keys that the overlay can have in the file, in a receiver and in a route. Those without `isExtension` only lead
 * to others.
 */
export const extensions: Readonly<Record<'file' | 'receiver' | 'route', Members>> = {
  file: extensionsAmong({ include: { ...include, isExtension: true }, ...sections }),
  receiver: extensionsAmong(receiverField.shape.type === 'object' ? receiverField.shape.members : {}),
  route: extensionsAmong(routeMembers),
}

const receiverEntry = object(
  'a receiver of the overlay',
  {
    name: member(text, 'The name of a receiver in the main file. A `rota` may have a new name.'),
    ...extensions.receiver,
  },
  {
    finish(value, report) {
      if (value.name === '') report('name', 'this entry names no receiver', 'Add name.')
      return value
    },
  },
)

const routeEntry = object('a route of the overlay', {
  receiver: member(text, 'Selects routes in the main file that name this receiver explicitly.'),
  matchers: member(matchers, 'Selects routes in the main file that have all of these matchers.'),
  ...extensions.route,
})

export const overlayFile = object('the overlay', {
  receivers: member(listOfEntries(receiverEntry), 'Keys to add to receivers in the main file.'),
  routes: member(
    listOfEntries(routeEntry),
    'Keys to add to routes in the main file. An entry with neither `receiver` nor `matchers` selects the root route.',
  ),
  web: member(
    opaque,
    'Who may use the server: `tocsin`, `basic_auth_users` and `basic_auth_excluded_paths`, as in the file given by --web.config.file.',
  ),
  ...extensions.file,
})

export type OverlayFile = Infer<typeof overlayFile>

function extensionsAmong(members: Members): Members {
  const found = Object.entries(members).flatMap(([key, each]) => {
    if (each.isExtension || intervalKeys.includes(key)) return [[key, { ...each, isExtension: true }]]
    const field = extensionsIn(each.field)
    if (field === undefined) return []
    const order = field.shape.type === 'list' ? ' Entries are matched by position; `{}` skips one.' : ''
    return [[key, member(field, `Keys to add to \`${key}\` in the main file.${order}`)]]
  })
  return Object.fromEntries(found)
}

/** Returns a field with the same structure that has only the extensions, or undefined if there are none. */
function extensionsIn({ shape }: Field<unknown>): Field<unknown> | undefined {
  if (shape.type === 'optional') return extensionsIn(shape.field)
  if (shape.type === 'list') {
    const item = extensionsIn(shape.item)
    return item && listOrEmpty(item)
  }
  if (shape.type !== 'object') return undefined
  const members = extensionsAmong(shape.members)
  return Object.keys(members).length === 0 ? undefined : object(`${shape.name} of the overlay`, members)
}
