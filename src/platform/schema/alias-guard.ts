// Follows YAML aliases safely. An anchor may contain itself, and a few nested aliases may expand to gigabytes.

import { DecodingAborted, type Diagnostics } from './diagnostics.ts'
import type { AliasNode, YamlNode } from './yaml/yaml-node.ts'

export class AliasGuard {
  readonly #diagnostics: Diagnostics
  readonly #following = new Set<AliasNode>()
  #decodedNodes = 0
  #decodedInAliases = 0

  constructor(diagnostics: Diagnostics) {
    this.#diagnostics = diagnostics
  }

  /**
   * Calls `use` with the node that an alias refers to, and returns the result. If that node contains the alias itself,
   * reports a problem and returns undefined.
   */
  follow<T>(alias: AliasNode, use: (target: YamlNode) => T): T | undefined {
    if (this.#following.has(alias)) {
      const message = `the anchor "${alias.name}" contains itself`
      this.#diagnostics.report(alias, message, 'Remove this alias: a value cannot be part of itself.')
      return undefined
    }
    this.#following.add(alias)
    const result = use(alias.target)
    this.#following.delete(alias)
    return result
  }

  /**
   * Counts a decoded node. Reports a problem and throws DecodingAborted when too many of the decoded nodes come from
   * aliases. The limits are those of yaml.v2 (decode.go allowedAliasRatio).
   */
  count(node: YamlNode): void {
    this.#decodedNodes++
    if (this.#following.size === 0) return
    this.#decodedInAliases++
    if (this.#decodedInAliases <= 100 || this.#decodedNodes <= 1000) return
    const beyond = Math.min(Math.max((this.#decodedNodes - 400_000) / 3_600_000, 0), 1)
    if (this.#decodedInAliases / this.#decodedNodes <= 0.99 - 0.89 * beyond) return
    this.#diagnostics.report(
      node,
      'the aliases of this file expand to too many values',
      'Replace some of them with their values, or nest them less deeply.',
    )
    throw new DecodingAborted()
  }
}
