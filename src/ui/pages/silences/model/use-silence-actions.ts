// Extends and expires silences, reports the result to the user, and offers to undo the change.

import { plural, t } from '@lingui/core/macro'
import { useMemo } from 'react'
import { failureText } from '../../../api/failure-text.ts'
import { fetchNextOccurrence } from '../../../api/schedule-queries.ts'
import { type ChangeResult, useChangeSilences, useSetSilences } from '../../../api/silence-mutations.ts'
import { formatShortTime } from '../../../components/time/format-time.ts'
import type { ToastLink } from '../../../components/toasts/toasts.ts'
import { type Services, useServices } from '../../../services.tsx'
import { scheduleIdOf, toPostableSilence } from '../../../silences/wire-silence.ts'
import { type Extension, extendedEnd, extensionText } from './extension.ts'
import type { SilenceItem } from './silence-item.ts'

export interface SilenceActions {
  extend(items: readonly SilenceItem[], extension: Extension): Promise<void>
  expire(items: readonly SilenceItem[]): Promise<void>
}

const alreadyExpired = { kind: 'skip', reason: t`already expired` } as const

/** Returns the same object in each rendering, so the memoized lines of the list do not render again. */
export function useSilenceActions(): SilenceActions {
  const services = useServices()
  const { mutateAsync: changeSilences } = useChangeSilences()
  const { mutateAsync: setSilences } = useSetSilences()
  return useMemo(
    () => createSilenceActions(services, { changeSilences, setSilences }),
    [services, changeSilences, setSilences],
  )
}

interface SilenceMutations {
  readonly changeSilences: ReturnType<typeof useChangeSilences>['mutateAsync']
  readonly setSilences: ReturnType<typeof useSetSilences>['mutateAsync']
}

function createSilenceActions(
  { client, clock, settings, toasts }: Services,
  { changeSilences, setSilences }: SilenceMutations,
): SilenceActions {
  const undo = async (results: readonly ChangeResult[]): Promise<void> => {
    try {
      await setSilences(results.flatMap((result) => (result.kind === 'changed' ? [result.undo] : [])))
      toasts.done(t`Undone`)
    } catch (error) {
      toasts.failed(t`Undo failed. ${failureText(error)}`)
    }
  }
  const report = (results: readonly ChangeResult[], text: string, link?: ToastLink): void => {
    const reasons = new Set(results.flatMap((result) => (result.kind === 'skipped' ? [result.reason] : [])))
    const skipped = results.filter(({ kind }) => kind === 'skipped').length
    if (results.some(({ kind }) => kind === 'changed')) {
      const message = skipped === 0 ? text : t`${text} (${skipped} unchanged: ${[...reasons].join(', ')})`
      toasts.done(message, { label: t`Undo`, run: () => void undo(results) }, link)
    } else if (skipped > 0) toasts.done(t`Nothing changed: ${[...reasons].join(', ')}`)
    const failures = results.filter((result) => result.kind === 'failed')
    const [first] = failures
    if (first === undefined) return
    const reason = failureText(first.error)
    toasts.failed(results.length === 1 ? reason : t`${failures.length} of ${results.length} failed. ${reason}`)
  }

  return {
    extend: async (items, extension) => {
      const zone = settings.timeZone.value
      let lastEnd = 0
      const results = await changeSilences({
        ids: items.map(({ silence }) => silence.id),
        decide: (latest) => {
          if (latest.status.state === 'expired') return alreadyExpired
          const end = extendedEnd(extension, { endsAt: Date.parse(latest.endsAt), now: clock.now(), zone })
          if (end === undefined) return { kind: 'skip', reason: t`ends later` }
          lastEnd = end
          return { kind: 'update', silence: { ...toPostableSilence(latest), endsAt: new Date(end).toISOString() } }
        },
      })
      const text =
        items.length === 1
          ? t`Extended until ${formatShortTime(lastEnd, clock.now(), zone)}`
          : t`Extended ${changedText(results)} ${extensionText[extension]}`
      report(results, text)
    },
    expire: async (items) => {
      const results = await changeSilences({
        ids: items.map(({ silence }) => silence.id),
        decide: ({ status }) => (status.state === 'expired' ? alreadyExpired : { kind: 'expire' }),
      })
      const text = items.length === 1 ? t`Silence expired` : t`Expired ${changedText(results)}`
      const next = await fetchNextOccurrence(
        client,
        items.flatMap(({ silence }) => scheduleIdOf(silence) ?? []),
      )
      if (next === undefined) return report(results, text)
      const start = formatShortTime(Date.parse(next.startsAt), clock.now(), settings.timeZone.value)
      const link = { label: t`Edit schedule`, href: `#/silences/schedules/${next.scheduleID}` }
      report(results, t`${text}. The next one is still planned: ${start}.`, link)
    },
  }
}

function changedText(results: readonly ChangeResult[]): string {
  const count = results.filter(({ kind }) => kind === 'changed').length
  return plural(count, { one: '# silence', other: '# silences' })
}
