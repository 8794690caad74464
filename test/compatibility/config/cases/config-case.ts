// A configuration for which Alertmanager's verdict is recorded, and templates that complete the part that a case is
// about.

export interface ConfigCase {
  readonly name: string
  readonly text: string
  /** Also record whether a running Alertmanager accepts the file, and how it prints it (config.original). */
  readonly running?: true
  /**
   * Tocsin's own verdict if it differs on purpose, and the reason: `0.34` for keys that are newer than the recorded
   * version.
   */
  readonly ours?: { readonly accepted: boolean; readonly why: string }
  /** Text that the recorded version prints, and a later one does not. */
  readonly noLongerPrinted?: string | RegExp
}

type Options = Omit<ConfigCase, 'name' | 'text'>

/** A row in a table of cases. */
export type Row = readonly [name: string, part: string, options?: Options]

/** Creates a case for each row. `complete` turns its part into a whole file. */
export function casesIn(
  group: string,
  complete: (part: string) => string,
  rows: readonly Row[],
): readonly ConfigCase[] {
  return rows.map(([name, part, options]) => ({ name: `${group}: ${name}`, text: complete(part), ...options }))
}

/** Also records config.original. */
export const printed: Options = { running: true }

/** Tocsin rejects what Alertmanager accepts. */
export function refused(why: string): Options {
  return { ours: { accepted: false, why } }
}

/** Tocsin accepts what the recorded Alertmanager rejects. */
export function taken(why: string): Options {
  return { ours: { accepted: true, why } }
}

const receivers = 'receivers:\n- name: team\n- name: other\n'

/** The whole file. */
export function whole(text: string): string {
  return text
}

/** Adds the part at the top level. */
export function beside(part: string): string {
  return `route:\n  receiver: team\n${receivers}${part}\n`
}

/** Adds the part to the root route. */
export function inRoot(part: string): string {
  return `route:\n  receiver: team\n${indented(part, 2)}\n${receivers}`
}

/** Adds the part to a child route. */
export function inChild(part: string): string {
  return `route:\n  receiver: team\n  routes:\n  - receiver: other\n${indented(part, 4)}\n${receivers}time_intervals:\n- name: nights\n  time_intervals: []\n`
}

/** Adds the part to `global`. */
export function inGlobal(part: string): string {
  return `global:\n${indented(part, 2)}\n${beside('')}`
}

/** Adds the part to an inhibition rule. */
export function inRule(part: string): string {
  return beside(`inhibit_rules:\n- name: rule\n${indented(part, 2)}`)
}

/** Uses the part as a time interval. */
export function inInterval(part: string): string {
  return beside(`time_intervals:\n- name: nights\n  time_intervals:\n  - ${indented(part, 4).trimStart()}`)
}

/** Adds the part to a receiver. */
export function inReceiver(part: string): string {
  return `route:\n  receiver: team\nreceivers:\n- name: team\n${indented(part, 2)}\n`
}

/** Adds the part to a webhook with a URL. */
export function inWebhook(part: string): string {
  return inReceiver(`webhook_configs:\n- url: http://127.0.0.1:9/\n${indented(part, 2)}`)
}

/** Uses the part as a webhook. */
export function asWebhook(part: string): string {
  return inReceiver(`webhook_configs:\n- ${indented(part, 2).trimStart()}`)
}

/** Adds the part to the http_config of a webhook. */
export function inHttp(part: string): string {
  return inWebhook(`http_config:\n${indented(part, 2)}`)
}

function indented(part: string, by: number): string {
  return part
    .split('\n')
    .map((line) => (line === '' ? line : ' '.repeat(by) + line))
    .join('\n')
}
