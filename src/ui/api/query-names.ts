// Names of the queries that LiveUpdates keeps up to date. A name is the first part of its query's key.

export const queryNames = [
  'groups',
  'explanations',
  'acknowledgements',
  'escalations',
  'linked-group',
  'dead-letters',
  'latest-history',
  'rotas',
  'schedules',
  'silences',
  'status',
  'receiver-records',
  'routes',
  'operation',
  'views',
  'identity',
] as const

export type QueryName = (typeof queryNames)[number]
