// Names of the queries that LiveUpdates keeps up to date. A name is the first part of its query's key.

import type { Query } from '@tanstack/react-query'

export const queryNames = [
  'groups',
  'explanations',
  'acknowledgements',
  'escalations',
  'linked-group',
  'dead-letters',
  'latest-history',
  'rotas',
  'handovers',
  'schedules',
  'silences',
  'latest-silence',
  'status',
  'receiver-records',
  'routes',
  'operation',
  'views',
  'identity',
] as const

export type QueryName = (typeof queryNames)[number]

/** Whether LiveUpdates keeps a query up to date. */
export function isLiveQuery({ queryKey }: Query): boolean {
  return queryNames.some((name) => name === queryKey[0])
}

/** Whether a query is too expensive for LiveUpdates, and refetches itself at intervals. */
export function isPolledQuery({ queryKey }: Query): boolean {
  return ['history-summary', 'history-timeline', 'label-counts'].includes(String(queryKey[0]))
}
