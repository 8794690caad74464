// Extends and expires silences, reports the result to the user, and offers to undo the change.

import { plural, t } from '@lingui/core/macro'
import { useMemo } from 'react'
import type { WireSilence } from '../../../../api/v2/schema.ts'
import { fetchNextOccurrence } from '../../../api/schedule-queries.ts'
import { type ChangeResult, expireSilences, extendSilences } from '../../../api/silence-mutations.ts'
import { formatShortTime } from '../../../components/time/format-time.ts'
import { type Services, useServices } from '../../../services.tsx'
import { refetchSilences, reportChanges } from '../../../silences/change-reports.ts'
import { scheduleIdOf } from '../../../silences/wire-silence.ts'
import { type Extension, extendedEnd, extensionText } from './extension.ts'
import type { SilenceItem } from './silence-item.ts'

/** Each action resolves with false if a request has failed. */
export interface SilenceActions {
  extend(items: readonly SilenceItem[], extension: Extension): Promise<boolean>
  expire(items: readonly SilenceItem[]): Promise<boolean>
}

/** Returns the same object in each rendering, so the memoized lines of the list do not render again. */
export function useSilenceActions(): SilenceActions {
  const services = useServices()
  return useMemo(() => createSilenceActions(services), [services])
}

function createSilenceActions(services: Services): SilenceActions {
  const { client, clock, settings } = services
  const timeText = (time: string): string => formatShortTime(Date.parse(time), clock.now(), settings.timeZone.value)
  return {
    extend: async (items, extension) => {
      const results = await extendSilences(services, silencesOf(items), (endsAt) =>
        extendedEnd(extension, { endsAt, now: clock.now(), zone: settings.timeZone.value }),
      )
      const [only] = results
      const text =
        results.length === 1 && only?.kind === 'changed'
          ? t`Extended until ${timeText(only.after.endsAt)}`
          : t`Extended ${changedText(results)} ${extensionText[extension]}`
      return reportChanges(services, results, { text })
    },
    expire: async (items) => {
      const results = await expireSilences(services, silencesOf(items))
      const text = items.length === 1 ? t`Silence expired` : t`Expired ${changedText(results)}`
      const scheduleIds = items.flatMap(({ silence }) => scheduleIdOf(silence) ?? [])
      // The list does not wait for the schedules.
      if (scheduleIds.length > 0) refetchSilences(services)
      const next = await fetchNextOccurrence(client, scheduleIds)
      if (next === undefined) return reportChanges(services, results, { text })
      const note = t`The next one is still planned: ${timeText(next.startsAt)}.`
      const link = { label: t`Edit schedule`, href: `#/silences/schedules/${next.scheduleID}` }
      return reportChanges(services, results, { text, note, link })
    },
  }
}

function silencesOf(items: readonly SilenceItem[]): readonly WireSilence[] {
  return items.map(({ silence }) => silence)
}

function changedText(results: readonly ChangeResult[]): string {
  const count = results.filter(({ kind }) => kind === 'changed').length
  return plural(count, { one: '# silence', other: '# silences' })
}
