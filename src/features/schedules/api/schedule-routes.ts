// The routes of schedules.

import { invalidRequest, refusal } from '../../../api/api-route.ts'
import { defineRoute, type TocsinRoute, timeParameter } from '../../../api/tocsin/tocsin-route.ts'
import * as w from '../../../api/wire.ts'
import { authorHeader, readAuthorHeader } from '../../../model/author-header.ts'
import { outdatedStatus, readVersionHeader, versionHeader } from '../../../model/version-header.ts'
import {
  recurrenceFields,
  WireOccurrence,
  WireOccurrences,
  WirePeriod,
  WirePostableSchedule,
  WireSchedule,
  WireSkip,
} from '../schema.ts'
import { deleteSchedule, postSchedule, postSkip } from './change-schedules.ts'
import { scheduleBody } from './posted-schedule.ts'
import {
  badPeriod,
  getSchedule,
  listOccurrences,
  listSchedules,
  previewSchedule,
  type ScheduleDeps,
} from './read-schedules.ts'

const refused = { 400: refusal('The request is invalid, or the silence policy refuses it; the body says why') }
const unknown = { 404: refusal('There is no such schedule') }
const failures = {
  403: refusal('The schedule is outside the bounds of the role'),
  ...unknown,
  500: refusal('Writing to disk failed'),
}

const outdated = {
  [outdatedStatus]: refusal(`The schedule has changed since the \`updatedAt\` in the header \`${versionHeader}\``),
}

export function scheduleRoutes(deps: ScheduleDeps): readonly TocsinRoute[] {
  return [
    defineRoute({
      method: 'GET',
      path: '/schedules',
      permission: 'read',
      summary: 'List the schedules of recurring silences',
      responses: { 200: { description: 'The schedules', schema: w.list(WireSchedule) } },
      handle: () => listSchedules(deps),
    }),
    defineRoute({
      method: 'POST',
      path: '/schedules',
      permission: 'silence',
      summary: 'Create a schedule, or replace one and its silences',
      takesVersion: true,
      body: WirePostableSchedule,
      bodyFormat: scheduleBody,
      responses: {
        200: { description: 'The schedule is on disk', schema: WireSchedule },
        409: refusal('Another request has changed the schedule at the same time, or another schedule has the name'),
        ...outdated,
        ...refused,
        ...failures,
      },
      handle: ({ body, caller, headers }) =>
        postSchedule(
          {
            deps,
            rights: caller,
            basedOn: readVersionHeader(headers[versionHeader]),
            ownName: readAuthorHeader(headers[authorHeader]),
          },
          body,
        ),
    }),
    defineRoute({
      method: 'GET',
      path: '/schedules/occurrences',
      permission: 'read',
      summary: 'List the occurrences of all schedules in a period, except those that have ended',
      query: {
        from: timeParameter('Now by default.', badPeriod),
        to: timeParameter('A week after `from` by default.', badPeriod),
      },
      responses: { 200: { description: 'The occurrences', schema: WireOccurrences }, 400: invalidRequest },
      handle: ({ query }) => listOccurrences(deps, query),
    }),
    defineRoute({
      method: 'GET',
      path: '/schedules/preview',
      permission: 'read',
      summary: 'Compute the next ten occurrences of a recurrence, without saving it',
      query: { ...recurrenceFields, duration: w.optional(recurrenceFields.duration) },
      responses: { 200: { description: 'The occurrences', schema: w.list(WirePeriod) }, 400: invalidRequest },
      handle: ({ query }) => previewSchedule(deps, query),
    }),
    defineRoute({
      method: 'POST',
      path: '/schedules/skip',
      permission: 'silence',
      summary: 'Skip one occurrence of a schedule, or restore it',
      body: WireSkip,
      responses: { 200: { description: 'The change is on disk', schema: WireOccurrence }, ...refused, ...failures },
      handle: ({ body, caller }) => postSkip({ deps, rights: caller }, body),
    }),
    defineRoute({
      method: 'GET',
      path: '/schedule/:id',
      permission: 'read',
      summary: 'Get a schedule by its id or name',
      responses: { 200: { description: 'The schedule', schema: WireSchedule }, ...unknown },
      handle: ({ params: { id = '' } }) => getSchedule(deps, deps.schedules.store.idOf(id)),
    }),
    defineRoute({
      method: 'DELETE',
      path: '/schedule/:id',
      permission: 'silence',
      summary: 'Delete a schedule, and expire its silences',
      takesVersion: true,
      responses: {
        200: {
          description: 'The deletion is on disk. Its `updatedAt` is the version that restores it',
          schema: WireSchedule,
        },
        400: invalidRequest,
        ...outdated,
        ...failures,
      },
      handle: ({ params: { id = '' }, caller, headers }) =>
        deleteSchedule(
          { deps, rights: caller, basedOn: readVersionHeader(headers[versionHeader]) },
          deps.schedules.store.idOf(id),
        ),
    }),
  ]
}
