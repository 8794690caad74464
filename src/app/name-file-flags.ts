// Names the flag of a file that cannot be read. The loader of the configuration knows only the path.

import type { Problem } from '../platform/schema/config-error.ts'

/** Whether a problem is that its file is missing, or may not be read. */
export function isUnreadable({ message }: Problem): boolean {
  return message.startsWith('cannot read this file')
}

/**
 * Returns the problems with hints that name the flags.
 * @param flags the values of the flags by name
 */
export function nameFileFlags(
  problems: readonly Problem[],
  flags: Readonly<Record<string, unknown>>,
): readonly Problem[] {
  return problems.map((problem) => {
    const flag = isUnreadable(problem) && Object.keys(flags).find((name) => flags[name] === problem.file)
    return flag ? { ...problem, hint: `Check --${flag} and its permissions.` } : problem
  })
}
