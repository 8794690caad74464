// Finds the receivers whose settings differ from those in force. A replay cannot show that: it counts notifications,
// and does not look at where they go. Only configurations as /api/v2/status prints them are compared. They have all
// defaults and what is inherited from `global`, but no secrets, so the result cannot confirm a guessed one.

import { dirname, relative } from 'node:path'
import type { Config } from '../../alerting/config/config.ts'
import { messageStyleMembers } from '../../alerting/config/schema/message-style-schema.ts'
import { Secret, secretMark, secretStandIn } from '../../platform/schema/secret.ts'
import type { YamlNode } from '../../platform/schema/yaml/yaml-node.ts'
import { readYaml } from '../../platform/schema/yaml/yaml-reader.ts'
import { withExtensions } from '../../platform/schema/yaml/yaml-writer.ts'
import type { WireReceiverChanges } from './schema.ts'

/** The values of a receiver by their paths, such as `/email_configs/0/to`. */
type Settings = ReadonlyMap<string, string>

/**
 * @param printed the configuration in force, as /api/v2/status prints it
 * @param copy the same, decoded from its text without secrets. Only for an upload, which may be an edit of that text,
 *   and then has the same stand-ins for what was hidden
 */
export function compareReceivers(edited: Config, printed: string, copy?: Config): WireReceiverChanges {
  const inForce = split(printed)
  const ofCopy = split(copy?.original() ?? '')
  // A file that the command reads may be in another folder than the server's.
  const folder = copy === undefined && dirname(edited.file)
  const changed: string[] = []
  const withSecrets = new Set(receiversWithSecrets(edited, copy).filter((name) => inForce.has(name)))
  for (const [name, { text, read }] of split(edited.original())) {
    const baselines = [inForce.get(name), ofCopy.get(name)].filter((each) => each !== undefined)
    if (!inForce.has(name) || baselines.some((each) => each.text === text)) continue
    const own = read()
    const others = baselines.map((each) => each.read())
    const unequal = [...new Set([own, ...others].flatMap((each) => [...each.keys()]))].filter(
      (path) => !others.some((other) => isEqual(own.get(path), other.get(path), /[_/]files?\b/.test(path) && folder)),
    )
    if (unequal.some((path) => !others.some((other) => mayHide(own.get(path), other.get(path))))) changed.push(name)
    else if (unequal.some((path) => !own.get(path)?.includes(secretMark))) withSecrets.add(name)
  }
  return { changed, withSecrets: [...withSecrets] }
}

/** Returns the receivers that have secrets other than placeholders and defaults. */
function receiversWithSecrets(edited: Config, copy: Config | undefined): readonly string[] {
  const known = new Set(['', secretMark, secretStandIn, ...secretsIn(copy?.receivers)])
  return edited.receivers.flatMap(({ name, integrations }) =>
    secretsIn(integrations).every((secret) => known.has(secret)) ? [] : name,
  )
}

/** Returns the receivers of a printed configuration by name. Parsing takes long, and is rarely needed. */
function split(printed: string): ReadonlyMap<string, { readonly text: string; read(): Settings }> {
  const section = (key: string): string =>
    new RegExp(`^${key}:\\n((?:[- ][^\\n]*\\n|\\n)*)`, 'm').exec(printed)?.[1] ?? ''
  // These are the only keys of `global` that are not printed with the receivers that inherit them.
  const styleKeys = Object.keys(messageStyleMembers).map((key) => `/${key}`)
  const inherited = [...settingsOf(section('global'))].filter(([path]) => styleKeys.includes(path))
  const items = section('receivers').split(/^- /m).slice(1)
  return new Map(
    items.map((item) => [
      settingsOf(`  ${/^.*\n(?: {4}.*\n|\n)*/.exec(item)?.[0]}`).get('/name') ?? '',
      {
        text: item + inherited.join(),
        read: () => new Map([...(/^ {2}\w+_configs:/m.test(item) ? inherited : []), ...settingsOf(`  ${item}`)]),
      },
    ]),
  )
}

function settingsOf(printed: string): Settings {
  const leaves = (node: YamlNode | undefined, path: string): readonly (readonly [string, string])[] => {
    if (node?.kind === 'sequence') return node.items.flatMap((item, index) => leaves(item, `${path}/${index}`))
    if (node?.kind === 'mapping')
      return node.entries.flatMap(({ key, value }) => leaves(value, `${path}/${'text' in key ? key.text : ''}`))
    return node?.kind === 'scalar' ? [[path, node.text]] : []
  }
  return new Map(leaves(readYaml(withExtensions(printed)).root, ''))
}

/** @param folder for the path of a file: the folder against which a relative one was resolved */
function isEqual(edited: string | undefined, other: string | undefined, folder: string | false): boolean {
  return edited === other || Boolean(folder && edited && `/${other}`.endsWith(`/${relative(folder, edited)}`))
}

/** Whether one text may be what the other hides in whole or in part, such as the value of an environment variable. */
function mayHide(one: string | undefined, other: string | undefined): boolean {
  const hides = (masked: string, text: string): boolean => {
    const [start = '', ...rest] = masked.split(secretMark)
    return rest.length > 0 && text.startsWith(start) && text.endsWith(rest.at(-1) ?? '')
  }
  return one !== undefined && other !== undefined && (hides(one, other) || hides(other, one))
}

function secretsIn(value: unknown): readonly string[] {
  if (value instanceof Secret) return [value.reveal()]
  if (typeof value !== 'object' || value === null) return []
  return (value instanceof Map ? [...value.values()] : Object.values(value)).flatMap(secretsIn)
}
