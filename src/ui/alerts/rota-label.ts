// How the page names a receiver that may be a rota.

/**
 * Returns a name such as `secondary: on-call-b`.
 * @param onCall undefined if the receiver is not a rota
 */
export function rotaLabel(receiver: string, onCall: string | undefined): string {
  return onCall === undefined ? receiver : `${receiver}: ${onCall}`
}
