// A tree of values to print as YAML.

/** A value to print. A string gets quotes if necessary. A literal (number, boolean or null) never gets quotes. */
export type YamlValue =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'literal'; readonly text: string }
  | { readonly kind: 'list'; readonly items: readonly YamlValue[] }
  /** A Go struct. Its entries are printed in the given order. Each entry selects flow style or block style. */
  | { readonly kind: 'struct'; readonly entries: readonly StructEntry[] }
  /** A Go map. Its entries are printed in the order of their keys. */
  | { readonly kind: 'map'; readonly entries: readonly MapEntry[] }

export interface StructEntry {
  readonly key: string
  readonly value: YamlValue
  readonly flow: boolean
  /** True for a key that only Tocsin has. It is commented out, and a mapping in flow style leaves it out. */
  readonly isExtension?: boolean | undefined
}

export interface MapEntry {
  readonly key: YamlValue
  readonly value: YamlValue
}

export const yamlNull: YamlValue = { kind: 'literal', text: 'null' }

export function yamlText(text: string): YamlValue {
  return { kind: 'text', text }
}

export function yamlList(items: readonly YamlValue[]): YamlValue {
  return { kind: 'list', items }
}
