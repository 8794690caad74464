// A backup without a stop. No other process can read the databases, because the server holds their locks.

import { problem } from '../../api/api-route.ts'
import { problemResponse } from '../../api/response/api-response.ts'
import { defineRoute } from '../../api/tocsin/tocsin-route.ts'
import { reportIfBug } from '../../platform/bug-reports.ts'
import type { Contribution, Services } from '../feature.ts'

const headers = {
  'content-type': 'application/vnd.sqlite3',
  'content-disposition': 'attachment; filename="silences.db"',
}

export function backupFeature({ storage }: Pick<Services, 'storage'>): Contribution {
  const route = defineRoute({
    method: 'GET',
    path: '/backup',
    summary: 'Get a copy of silences.db, which has all that Tocsin cannot recreate',
    responses: {
      200: { description: 'A SQLite database with every change that was confirmed before the request' },
      503: problem('The database cannot be read'),
    },
    async handle() {
      try {
        const copy = await storage.copy?.('power loss')
        if (copy === undefined) return problemResponse(503, 'this storage has no files')
        return { status: 200, body: Buffer.from(copy.buffer, copy.byteOffset, copy.length), headers }
      } catch (error) {
        return problemResponse(503, reportIfBug(error, 'backup'))
      }
    },
  })
  return { routes: [route] }
}
