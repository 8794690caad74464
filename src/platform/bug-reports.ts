// Reports exceptions that only a bug explains. Code that catches an exception and goes on calls one of these functions,
// and the server logs and counts the reports.
//
// Such code is everywhere, also where there is no event bus, as in the HTTP client. So the reports use a diagnostics
// channel of Node.js. A worker passes its reports on to the main thread.

import { channel } from 'node:diagnostics_channel'
import { errorMessage } from '../model/error-message.ts'

/** Has no error message, because that may quote a secret: `JSON.parse` quotes the text around a mistake. */
export interface BugReport {
  /** Where the exception was caught, such as `POST /api/v2/alerts`. Must not contain any input. */
  readonly where: string
  /** The class of the error, and then one line for each stack frame. */
  readonly stack: string
}

const reports = channel('tocsin:bug')

/** Listens to the reports of this thread and its workers. Returns a function that removes the listener. */
export function onBugReport(listener: (report: BugReport) => void): () => void {
  const subscriber = (report: unknown): void => listener(report as BugReport) // Only this file publishes.
  reports.subscribe(subscriber)
  return () => void reports.unsubscribe(subscriber)
}

/** Passes on a report that has arrived from a worker. */
export function forwardBugReport(report: BugReport): void {
  reports.publish(report)
}

/**
 * Reports an exception of code that should never throw. Returns the text for the failed operation, which replaces the
 * message if JavaScript itself has written that.
 */
export function reportBug(error: unknown, where: string): string {
  const stack = stackWithoutMessage(error)
  reports.publish({ where, stack } satisfies BugReport)
  if (!isProgrammingError(error)) return errorMessage(error)
  // A command such as `tocsin simulate` has no log.
  return reports.hasSubscribers ? `a bug in Tocsin (${error.name}): see its log` : `a bug in Tocsin: ${stack}`
}

/**
 * Like `reportBug`, for code that also throws for ordinary reasons. For example, it reports a TypeError of the HTTP
 * client, but only returns the message of a refused connection.
 */
export function reportIfBug(error: unknown, where: string): string {
  return isProgrammingError(error) ? reportBug(error, where) : errorMessage(error)
}

function isProgrammingError(error: unknown): error is Error {
  if (!(error instanceof Error)) return false
  // Node.js also uses these classes for bad values, such as ERR_INVALID_URL and ERR_SOCKET_BAD_PORT.
  if ('code' in error) return error.code === 'ERR_INVALID_ARG_TYPE'
  // Input that is too deep or too large exhausts the stack or the memory.
  if (error instanceof RangeError) return !/call stack|string length|allocation failed/.test(error.message)
  return error instanceof TypeError || error instanceof ReferenceError || error instanceof SyntaxError
}

function stackWithoutMessage(error: unknown): string {
  if (!(error instanceof Error)) return `a thrown ${typeof error}`
  const { message, stack = '' } = error
  // The message is removed first, because one of its lines may look like a frame.
  const frames = stack.replace(message, '').match(/(?<=\n {4})at .*/g) ?? []
  return [error.constructor.name + ('code' in error ? ` [${error.code}]` : ''), ...frames].join('\n')
}
