// The problems that the Status page explains, for the places that point to it.

import { useDeadLetters, useOperation, useReceiverRecords } from '../../api/queries.ts'
import { missingHeartbeats, summarizeProblems } from './summarize-problems.ts'

/** Returns their number and a short text. There are none until the server has responded. */
export function useProblems(): ReturnType<typeof summarizeProblems> {
  const { config = {}, ignoredOverrides = [], problems = [], ...operation } = useOperation().data ?? {}
  return summarizeProblems({
    receivers: useReceiverRecords().data ?? [],
    deadLetters: useDeadLetters().data?.length ?? 0,
    config,
    heartbeats: missingHeartbeats(operation),
    rules: problems.map(({ rule }) => rule),
    alert: problems.find(({ alert }) => alert !== undefined)?.alert,
    ignoredOverrides: ignoredOverrides.length,
  })
}
