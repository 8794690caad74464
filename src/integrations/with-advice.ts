// Joins a service's error and what to do about it.

/** Returns `error; advice`. A service's text may end with a full stop, which the semicolon replaces. */
export function withAdvice(error: string, advice: string | undefined): string {
  return advice === undefined ? error : `${error.trimEnd().replace(/(?<!\.)[.。]$/, '')}; ${advice}`
}
