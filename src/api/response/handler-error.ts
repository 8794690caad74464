// Decides which errors of HTTP handlers are bugs.

import type { FastifyRequest } from 'fastify'
import { reportBug } from '../../platform/bug-reports.ts'
import { RequestAborted } from '../../platform/event-loop/time-budget.ts'
import { WorkerEndedError } from '../../platform/event-loop/workers/worker-pool.ts'
import { StorageError } from '../../platform/storage/storage-error.ts'
import { PublicError } from './api-response.ts'

/** A failing disk is logged by the storage, and a bug in a worker is reported by its pool. */
const expectedClasses = [PublicError, RequestAborted, StorageError, WorkerEndedError]

/** The codes with which a stream ends when its client disconnects. */
const disconnects = ['ABORT_ERR', 'ECONNRESET', 'ERR_STREAM_PREMATURE_CLOSE']

/** Reports an error of a handler or of its streamed response, unless the client or the machine has caused it. */
export function reportHandlerError(
  error: Error & { readonly statusCode?: number; readonly code?: string },
  { method, routeOptions }: FastifyRequest,
): void {
  const { statusCode = 500, code = '' } = error
  if (statusCode < 500 || disconnects.includes(code) || expectedClasses.some((type) => error instanceof type)) return
  reportBug(error, `${method} ${routeOptions.url ?? 'of an unknown path'}`)
}
