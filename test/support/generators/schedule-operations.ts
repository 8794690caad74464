// What the OpenAPI document says about the operations of schedules.

const ref = (name: string) => ({ $ref: `#/components/schemas/${name}` })
const error = (description: string) => ({ description, json: { type: 'string' } })
const text = (name: string, description: string) => ({ name, kind: 'text', description }) as const

const invalid = { 400: error('The request is invalid, or the silence policy refuses it; the body says why') }
const unknown = { 404: error('There is no such schedule') }
const failures = {
  403: error('The schedule is outside the bounds of the role'),
  ...unknown,
  500: error('Writing to disk failed'),
}

/** Below /api/tocsin/v1. */
export const scheduleOperations = {
  '/schedules': {
    GET: {
      summary: 'List the schedules of recurring silences',
      responses: { 200: { description: 'The schedules', json: { type: 'array', items: ref('Schedule') } } },
    },
    POST: {
      summary: 'Create a schedule, or replace one and its silences',
      body: ref('PostableSchedule'),
      responses: {
        200: { description: 'The schedule is on disk', json: ref('Schedule') },
        409: error('Another request has changed the schedule at the same time'),
        ...invalid,
        ...failures,
      },
    },
  },
  '/schedules/occurrences': {
    GET: {
      summary: 'List the occurrences of all schedules in a period, except those that have ended',
      parameters: [text('from', 'A time. Now by default.'), text('to', 'A time. A week after `from` by default.')],
      responses: { 200: { description: 'The occurrences', json: ref('Occurrences') }, ...invalid },
    },
  },
  '/schedules/preview': {
    GET: {
      summary: 'Compute the next ten occurrences of a recurrence, without saving it',
      parameters: [
        ...['cron', 'rrule', 'timeZone', 'duration', 'start', 'until'].map((name) => text(name, 'See Recurrence.')),
        { name: 'exceptions', kind: 'repeated', description: 'See Recurrence.' },
      ],
      responses: { 200: { description: 'The occurrences', json: { type: 'array', items: ref('Period') } }, ...invalid },
    },
  },
  '/schedules/skip': {
    POST: {
      summary: 'Skip one occurrence of a schedule, or restore it',
      body: ref('Skip'),
      responses: { 200: { description: 'The change is on disk', json: ref('Occurrence') }, ...invalid, ...failures },
    },
  },
  '/schedule/:id': {
    GET: {
      summary: 'Get a schedule',
      responses: { 200: { description: 'The schedule', json: ref('Schedule') }, ...unknown },
    },
    DELETE: {
      summary: 'Delete a schedule, and expire its silences',
      responses: { 200: { description: 'The deletion is on disk' }, ...failures },
    },
  },
} as const
