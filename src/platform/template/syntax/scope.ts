// The variables that are visible at a point in a template.

export interface Variable {
  readonly name: string
  /** Where a rendering keeps the value. Variables that are visible together have different slots. */
  readonly slot: number
  /** The earlier variable of the same name, which this one hides. */
  readonly hidden: Variable | undefined
}

export class Scope {
  readonly #declared: Variable[] = []
  readonly #visible = new Map<string, Variable | undefined>()

  /** Every template begins with `$`, in slot 0. */
  constructor() {
    this.declare('$')
  }

  /** The number of slots in use. */
  get size(): number {
    return this.#declared.length
  }

  declare(name: string): Variable {
    const variable = { name, slot: this.size, hidden: this.find(name) }
    this.#declared.push(variable)
    this.#visible.set(name, variable)
    return variable
  }

  find(name: string): Variable | undefined {
    return this.#visible.get(name)
  }

  /** Removes the variables that were declared since the scope had this size. */
  shrinkTo(size: number): void {
    for (const { name, hidden } of this.#declared.splice(size).reverse()) this.#visible.set(name, hidden)
  }
}
