// Recognizes a shell command that was pasted where matchers belong. The function is pure.

/** How labels begin that a program has printed. Their values have no quotes, and may be any text. */
const printedLabels = /^(?:[-•*] |[\w.]+: |map\[|\[(?:FIRING|RESOLVED))/

/** The program may follow a prompt, a path or `kubectl exec`, but no label: `job=tocsin alert=x` is two matchers. */
const program = /^[^={]*\b(?:amtool|tocsin) +(?:-+[a-z]|\\|(?:silence|schedule|alert|ack|explain|history) )/

/** These flags reveal a command whose beginning was not copied. */
const flag = / --(?:duration|comment|author|alertmanager\.url)[= ]/

/**
 * Whether a text is a command such as `amtool silence add job=node --duration=2h`, whose flags would otherwise become
 * part of a value. Quoted text does not count. Nor do further lines, because a notification may quote a command.
 */
export function isCommand(text: string): boolean {
  const [firstLine = ''] = text.slice(0, 2000).split('\n')
  const unquoted = firstLine.replace(/"(?:[^"\\]|\\.)*"|(?<=[=~])'[^']*'/g, '""')
  return !printedLabels.test(unquoted) && (program.test(unquoted) || flag.test(unquoted))
}
