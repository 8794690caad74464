// Where in the configuration a route or an inhibition rule is written.

export interface ConfigOrigin {
  /** The included file or the resource. Absent for the main file. */
  readonly part?: string
  /** The line of the file at which it begins. 0 in a resource, which has no lines. */
  readonly line: number
}

/** Returns only the origin of a route or a rule. */
export function originOf({ part, line }: ConfigOrigin): ConfigOrigin {
  return part === undefined ? { line } : { part, line }
}

/** Returns `line 7` for the main file, `conf.d/db.yml:7` for an included file, and the name of a resource. */
export function formatOrigin({ part, line }: ConfigOrigin): string {
  if (part === undefined) return `line ${line}`
  return line === 0 ? part : `${part}:${line}`
}
