// A backup without a stop. No other process can read the databases, because the server holds their locks.

import * as v from 'valibot'
import { invalidRequest, problem } from '../../api/api-route.ts'
import { type ApiResponse, problemResponse } from '../../api/response/api-response.ts'
import { defineRoute, type TocsinRequest } from '../../api/tocsin/tocsin-route.ts'
import * as w from '../../api/wire.ts'
import { reportIfBug } from '../../platform/bug-reports.ts'
import type { Contribution, Services } from '../feature.ts'
import { historyFeature } from '../history/history-feature.ts'
import { historyIsOff, withoutHistory } from '../history/history-routes.ts'

const files = ['silences.db', 'history.db'] as const

const withoutFiles = problemResponse(503, 'this storage has no files')

/** Contributes GET /backup. */
export function backupFeature({ storage, installed }: Pick<Services, 'storage' | 'installed'>): Contribution {
  const history = installed.of(historyFeature)

  async function silencesBackup(): Promise<ApiResponse> {
    const copy = await storage.copy?.('power loss')
    if (copy === undefined) return withoutFiles
    const body = Buffer.from(copy.buffer, copy.byteOffset, copy.length)
    return { status: 200, body, headers: headersOf('silences.db') }
  }

  async function historyBackup(request: TocsinRequest): Promise<ApiResponse> {
    if (history.copy === undefined) return historyIsOff
    // Downloads are long and run one at a time, so those that wait would use up --web.get-concurrency.
    request.releaseSlot()
    const copy = await history.copy(request.untilClosed())
    if (copy === undefined) return withoutFiles
    // The length lets a client notice a download that was cut off, also through a proxy.
    return { status: 200, body: copy.stream, headers: { ...headersOf('history.db'), 'content-length': `${copy.size}` } }
  }

  const route = defineRoute({
    method: 'GET',
    path: '/backup',
    summary: 'Get a copy of silences.db, which has all that Tocsin cannot recreate, or of history.db',
    query: {
      file: w.optional(v.picklist(files, `must be ${files.join(' or ')}`), 'The database. By default, `silences.db`.'),
    },
    responses: {
      200: { description: 'A SQLite database with every change that was confirmed before the request' },
      400: invalidRequest,
      404: withoutHistory,
      503: problem('The database cannot be read, or the disk has no room for a temporary copy of the history'),
    },
    async handle(request) {
      try {
        return await (request.query.file === 'history.db' ? historyBackup(request) : silencesBackup())
      } catch (error) {
        return problemResponse(503, reportIfBug(error, 'backup'))
      }
    },
  })
  return { routes: [route] }
}

function headersOf(file: (typeof files)[number]): Readonly<Record<string, string>> {
  return { 'content-type': 'application/vnd.sqlite3', 'content-disposition': `attachment; filename="${file}"` }
}
