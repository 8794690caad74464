// The schema of `include`, which names the files that contain parts of the configuration, and sets their bounds.

import { type Field, member } from '../../../platform/schema/field.ts'
import { listOrEmpty } from '../../../platform/schema/fields/collection-fields.ts'
import { matchers } from '../../../platform/schema/fields/label-fields.ts'
import { type Decoded, object } from '../../../platform/schema/fields/object.ts'
import { relativePath, text } from '../../../platform/schema/fields/text-fields.ts'

const members = {
  files: member(
    relativePath,
    'The files to include. Each file is called a part. Patterns such as `conf.d/*.yml` are expanded.',
  ),
  matchers: member(matchers, 'The routes and inhibition rules in these files apply only to matching alerts.'),
  name_prefix: member(text, 'Receiver, time interval and template names in these files must begin with this prefix.'),
  secrets_directory: member(
    relativePath,
    'In these files, keys such as `password_file` may only refer to files in this folder. If `matchers` or `name_prefix` is set without this key, they cannot refer to any file.',
  ),
} as const

/** One entry of `include`. */
export type Include = Decoded<typeof members>

const withBounds = object('an entry of include', members, {
  finish(value, report) {
    if (value.files === '') report('files', 'this entry names no files', 'Add files, such as conf.d/*.yml.')
    return value
  },
})

const entry: Field<Include> = {
  ...withBounds,
  shape: { type: 'either', fields: [relativePath, withBounds] },
  decode: (node, context) =>
    node.kind === 'scalar'
      ? { ...withBounds.zero, files: relativePath.decode(node, context) }
      : withBounds.decode(node, context),
}

const entries = listOrEmpty(entry)

/** A list of entries, or a single one. */
export const includes: Field<readonly Include[]> = {
  ...entries,
  shape: { type: 'either', fields: [relativePath, withBounds, entries] },
  decode: (node, context) => (node.kind === 'sequence' ? entries.decode(node, context) : [entry.decode(node, context)]),
}
