// Turns whatever was thrown into text.

/**
 * Returns the message of an error. Node tries every address of a host name. If all of them fail, it throws an
 * AggregateError with one error for each address, and this function joins their messages.
 */
export function errorMessage(error: unknown): string {
  if (error instanceof AggregateError) return error.errors.map(errorMessage).join('; ')
  return error instanceof Error && error.message !== '' ? error.message : String(error)
}
