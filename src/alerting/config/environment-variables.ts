// Replaces `${NAME}` in the values of the configuration by environment variables. Alertmanager does not do this, so
// Tocsin does it only with --config.expand-env.

import type { Finding } from '../../platform/schema/diagnostics.ts'
import { Secret, secretMark } from '../../platform/schema/secret.ts'
import { minSecretLength } from '../../platform/schema/source-text.ts'
import type { Range } from '../../platform/schema/yaml/yaml-node.ts'
import type { YamlValue } from '../../platform/schema/yaml/yaml-value.ts'

/** The environment variables by name, as in process.env. */
export type Environment = Readonly<Record<string, string | undefined>>

/**
 * Matches templates, escaped dollar signs, and variables with an optional default. Templates remain unchanged, because
 * `$` begins a template variable in them.
 */
const expandable = /(\{\{[\s\S]*?\}\})|\$\$|\$\{([A-Za-z_]\w*)(?::-([^}]*))?\}/g

/** Expands the variables of one file, and remembers their values in order to mask them. */
export class EnvironmentVariables {
  readonly #environment: Environment
  readonly #values = new Set<string>()
  readonly #missing: Finding[] = []

  constructor(environment: Environment) {
    this.#environment = environment
  }

  /** Returns an object that masks the values of several files. */
  static union(files: readonly EnvironmentVariables[]): EnvironmentVariables {
    const union = new EnvironmentVariables({})
    for (const file of files) for (const value of file.#values) union.#values.add(value)
    return union
  }

  /** The values of all expanded variables. */
  get secrets(): readonly Secret[] {
    return Array.from(this.#values, (value) => new Secret(value))
  }

  /** One problem for each use of a variable that is not set and has no default. */
  get missing(): readonly Finding[] {
    return this.#missing
  }

  /** Returns the text of a scalar with its variables replaced by their values. `$$` becomes `$`. */
  readonly expand = (text: string, range: Range): string =>
    text.replace(expandable, (whole: string, template?: string, name?: string, initial?: string) => {
      if (template !== undefined) return template
      if (name === undefined) return '$'
      const value = this.#environment[name] || initial
      if (value === undefined) {
        const message = `the environment variable ${name} is not set`
        this.#missing.push({ range, message, hint: `Set it, or provide a default: \${${name}:-default}.` })
        return whole
      }
      if (value.length >= minSecretLength) this.#values.add(value)
      return value
    })

  /** Replaces the values of all expanded variables in a message by `<secret>`. */
  readonly mask = (text: string): string => {
    let masked = text
    for (const value of this.#values) masked = masked.replaceAll(value, secretMark)
    return masked
  }

  /**
   * Masks the values of all expanded variables in a configuration that is going to be printed. Does not change the
   * keys.
   */
  readonly maskYaml = (value: YamlValue): YamlValue => {
    switch (value.kind) {
      case 'text':
      case 'literal': {
        const text = this.mask(value.text)
        return text === value.text ? value : { kind: 'text', text }
      }
      case 'list':
        return { kind: 'list', items: value.items.map(this.maskYaml) }
      case 'struct':
        return {
          kind: 'struct',
          entries: value.entries.map((entry) => ({ ...entry, value: this.maskYaml(entry.value) })),
        }
      case 'map':
        return { kind: 'map', entries: value.entries.map((entry) => ({ ...entry, value: this.maskYaml(entry.value) })) }
      default:
        return value satisfies never
    }
  }
}
