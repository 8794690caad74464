// A connection to SQLite. This is the only module that imports `node:sqlite`: see docs/HAZARDS.md.

// Node.js 26.1 lacks the newer names `Database` and `Statement`.
import { DatabaseSync, type SQLOutputValue, type StatementSync } from 'node:sqlite'

/** `undefined` is no value: Node.js 26.1 refuses it, and later versions store NULL. */
export type SqlValue = string | number | bigint | Uint8Array | null

/** The values of a statement's `?`. An object before them has those of its named parameters. */
type SqlParameters = readonly (SqlValue | Readonly<Record<string, SqlValue>>)[]

export class Database {
  readonly path: string
  readonly #connection: DatabaseSync

  /**
   * Opens or creates the file.
   * @param options.timeout how long to wait for another connection's lock, in milliseconds
   */
  constructor(path: string, { timeout = 5000 }: { readonly timeout?: number } = {}) {
    this.path = path
    // SQLite would read a directory such as `file:data` as a URL.
    this.#connection = new DatabaseSync(path.replace(/^file:/, './file:'), { timeout })
  }

  get isOpen(): boolean {
    return this.#connection.isOpen
  }

  /** Runs statements that have no parameters. */
  exec(sql: string): this {
    this.#connection.exec(sql)
    return this
  }

  prepare<Values extends SqlParameters = SqlParameters, Row = unknown>(sql: string): Statement<Values, Row> {
    return new Statement(this.#connection.prepare(sql))
  }

  /** Runs a pragma to its end, and returns the first value of its result. */
  pragma(text: string): unknown {
    return this.prepare(`PRAGMA ${text}`).pluck().all()[0]
  }

  /** Commits what `work` writes, or nothing of it if `work` or the commit throws. */
  transaction(work: () => void): void {
    this.exec('BEGIN IMMEDIATE')
    try {
      work()
      this.exec('COMMIT')
    } finally {
      // After some errors, such as a full disk, SQLite has already rolled back.
      if (this.#connection.isTransaction) this.exec('ROLLBACK')
    }
  }

  /** Defines an SQL function, or replaces the one with this name. */
  define(name: string, compute: (...values: SQLOutputValue[]) => SqlValue): void {
    this.#connection.function(name, compute)
  }

  /** Returns the bytes of a file with everything that is committed. */
  serialize(): Uint8Array {
    return this.#connection.serialize()
  }

  /** Replaces the database with a copy of these bytes in memory. */
  deserialize(bytes: Uint8Array): void {
    this.#connection.deserialize(bytes)
  }

  /** Does nothing if the connection is closed already. */
  close(): void {
    this.#connection[Symbol.dispose]()
  }
}

/** A compiled statement. Nothing checks that its rows have the type `Row`. */
export class Statement<Values extends SqlParameters = SqlParameters, Row = unknown> {
  readonly #statement: StatementSync
  readonly #parameterCount: number
  #isPlucked = false

  constructor(statement: StatementSync) {
    this.#statement = statement
    this.#parameterCount = statement.sourceSQL.split('?').length - 1
  }

  /** Makes the statement return the first column of each row, instead of an object. */
  pluck(): this {
    this.#statement.setReturnArrays(true)
    this.#isPlucked = true
    return this
  }

  /** Runs a statement that returns no rows. */
  run(...values: Values): { readonly changes: number; readonly lastInsertRowid: number } {
    // Deleting from a full-text index inserts a row with an id above 2^53. Node.js would throw for it, as a number.
    this.#statement.setReadBigInts(true)
    const { changes, lastInsertRowid } = this.#statement.run(...this.#checked(values))
    return { changes: Number(changes), lastInsertRowid: Number(lastInsertRowid) }
  }

  get(...values: Values): Row | undefined {
    const row = this.#statement.get(...this.#checked(values))
    return row && this.#rowOf(row)
  }

  all(...values: Values): Row[] {
    return this.#statement.all(...this.#checked(values)).map(this.#rowOf)
  }

  iterate(...values: Values): IteratorObject<Row> {
    return this.#statement.iterate(...this.#checked(values)).map(this.#rowOf)
  }

  readonly #rowOf = (row: Record<string, SQLOutputValue>): Row => (this.#isPlucked ? row[0] : row) as Row

  /** Node.js would pass NULL for a missing value, so that a query would find nothing instead of failing. */
  #checked(values: Values): readonly SqlValue[] {
    if (values.length < this.#parameterCount) throw new RangeError(`too few values for ${this.#statement.sourceSQL}`)
    return values as readonly SqlValue[]
  }
}
