// Formats the keys of a schema as tables, for the references.

import type { Field, Member, Members, Shape } from '../../src/platform/schema/field.ts'
import { anchorOf } from '../../test/support/markdown.ts'
import { defaultOf, meaningOf } from './config-json-schema.ts'
import { markdownTable } from './markdown-table.ts'

/** Where the table of each object is. */
type Links = ReadonlyMap<Members, string>

/**
 * The tables of an object and of all objects inside it.
 * @param shared objects that have their own section. An object with the same keys gets no table
 */
export function tablesOf(key: string, field: Field<unknown>, shared: Links): string[] {
  const objects = objectsIn(field.shape)
  const links = linksTo(key, field, shared)
  const printed = new Map(shared)
  const lines: string[] = []
  for (const [members, name] of objects) {
    if (linkOfSame(members, shared) !== undefined) continue
    if (lines.length > 0) lines.push(`### ${key}: ${name}`, '')
    lines.push(...keyTable(members, links, printed), '')
    printed.set(members, links.get(members) ?? '')
  }
  return lines
}

/** Returns where `tablesOf` puts the table of each object. */
export function linksTo(key: string, field: Field<unknown>, shared: Links = new Map()): Links {
  const ownLink = (name: string, index: number): string => `#${anchorOf(index === 0 ? key : `${key}: ${name}`)}`
  const objects = [...objectsIn(field.shape)]
  return new Map(
    objects.map(([members, name], index) => [members, linkOfSame(members, shared) ?? ownLink(name, index)]),
  )
}

function linkOfSame(members: Members, links: Links): string | undefined {
  return [...links].find(([other]) => `${rowsOf(other)}` === `${rowsOf(members)}`)?.[1]
}

/** All objects in a shape, with their names. Outer ones come first. */
export function objectsIn(shape: Shape, found: Map<Members, string> = new Map()): ReadonlyMap<Members, string> {
  switch (shape.type) {
    case 'object':
      if (found.has(shape.members)) return found
      found.set(shape.members, shape.name)
      for (const { field } of Object.values(shape.members)) objectsIn(field.shape, found)
      return found
    case 'list':
      return objectsIn(shape.item.shape, found)
    case 'map':
      return objectsIn(shape.value.shape, found)
    case 'optional':
      return objectsIn(shape.field.shape, found)
    case 'lazy':
      return objectsIn(shape.field().shape, found)
    case 'either':
      for (const field of shape.fields) objectsIn(field.shape, found)
      return found
    case 'any':
    case 'boolean':
    case 'integer':
    case 'number':
    case 'text':
      return found
    default:
      throw new Error(`unknown shape ${(shape satisfies never as Shape).type}`)
  }
}

/**
 * The table of one object.
 * @param printed other tables. If one of them has three or more of the same rows, a link replaces these rows
 */
export function keyTable(members: Members, links: Links = new Map(), printed: Links = new Map()): string[] {
  const rows = withoutRepeats(rowsOf(members, links))
  const overlaps = [...printed].map(([other, link]) => {
    const theirs = new Set(withoutRepeats(rowsOf(other, links)).map(String))
    return { link, same: rows.filter((row) => theirs.has(`${row}`)) }
  })
  const [largest] = overlaps.filter(({ same }) => same.length >= 3).sort((a, b) => b.same.length - a.same.length)
  const own = rows.filter((row) => !largest?.same.includes(row))
  const table = own.length > 0 ? markdownTable(['Key', 'Type', 'Default', 'Description'], own) : []
  if (largest === undefined) return table
  const keys = largest.same.map(([key]) => key).join(', ')
  const name = largest.link.replace(/.*#/, '').replaceAll('-', ' ')
  return [...table, ...(own.length > 0 ? [''] : []), `As in [${name}](${largest.link}): ${keys}.`]
}

/** Joins the rows that say the same about several keys: those of the integrations, and of unsupported keys. */
function withoutRepeats(rows: readonly string[][]): string[][] {
  const ofIntegration = ['list: [an integration](receivers.md)', '', 'Sends notifications via that service.']
  const general = withFileVariants(rows).map(([key = '', ...cells]) => [
    key,
    ...(cells[2]?.startsWith('Sends notifications via ') ? ofIntegration : cells),
  ])
  const repeated = /^(?:Sends notifications via|Not supported|Accepted for compatibility)/
  const alike = Map.groupBy(general, (row) => (repeated.test(row[3] ?? '') ? `${row.slice(1)}` : row))
  return Array.from(alike.values(), (same) => [same.map(([key]) => key).join(', '), ...(same[0]?.slice(1) ?? [])])
}

/** Lists `token_file` in the row of `token`, unless its own row has more to say. */
function withFileVariants(rows: readonly string[][]): string[][] {
  const variantOf = ([key = '']: readonly string[]): string[] | undefined =>
    rows.find(
      ([other, , , text = '']) =>
        other === `${key.slice(0, -1)}_file\`` && /^A file that contains [\w ]+\.$/.test(text),
    )
  const variants = rows.map(variantOf)
  return rows.flatMap((row, index) => {
    const variant = variants[index]
    return variants.includes(row) ? [] : [variant ? row.with(0, `${row[0]} or ${variant[0]}`) : row]
  })
}

function rowsOf(members: Members, links: Links = new Map()): string[][] {
  return Object.entries(members).map(([key, member]) => {
    // The introductions say when and where files are read, and the type says what is a secret or a template.
    const meaning = meaningOf(key, member)
      .replace('Only in Tocsin.', '**Tocsin only.**')
      .replace(', read for each notification', '')
      .replace(
        / (?:Relative paths start at the working directory|Treated as a secret|(?:The v|V)alues are templates)\./,
        '',
      )
    // A default that is inherited or computed is not the initial value of the key, so only the documentation has it.
    const [sentence = '', stated] = / Defaults to ((?:`[^`]*`|[^`.,;])+)\.(?= |$)/.exec(meaning) ?? []
    const deprecation = member.deprecated === undefined ? '' : ` *Deprecated: ${member.deprecated}.*`
    return [
      `\`${key}\``,
      typeName(member.field.shape, links),
      stated ?? defaultCell(member),
      meaning.replace(sentence, '') + deprecation,
    ]
  })
}

function typeName(shape: Shape, links: Links): string {
  switch (shape.type) {
    case 'text':
      return textName(shape)
    case 'list':
      return `list: ${typeName(shape.item.shape, links)}`
    case 'map':
      return `map: ${typeName(shape.value.shape, links)}`
    case 'optional':
      return typeName(shape.field.shape, links)
    case 'lazy':
      return typeName(shape.field().shape, links)
    case 'either':
      return shape.fields.map((field) => typeName(field.shape, links)).join(', or ')
    case 'object':
      return links.has(shape.members) ? `[${shape.name}](${links.get(shape.members)})` : shape.name
    case 'any':
      return 'anything'
    case 'boolean':
    case 'integer':
    case 'number':
      return shape.type
    default:
      throw new Error(`unknown shape ${(shape satisfies never as Shape).type}`)
  }
}

function textName({ format, values, secret }: Extract<Shape, { type: 'text' }>): string {
  if (values !== undefined) return values.map((value) => `\`${value}\``).join(', ')
  if (secret) return format === 'url' ? 'secret URL' : 'secret'
  switch (format) {
    case undefined:
      return 'text'
    case 'url':
      return 'URL'
    case 'duration':
      return 'duration (`1h30m`)'
    case 'go-duration':
      return 'duration (`1m30s`)'
    default:
      return format.replaceAll('-', ' ')
  }
}

function defaultCell(member: Member<unknown>): string {
  const value = defaultOf(member) ?? (member.initial === false ? false : undefined)
  return value === undefined ? '' : `\`${String(value).replaceAll('`', "'")}\``
}
