// The period of the report: its choices, and how the URL and the request state it.

import { t } from '@lingui/core/macro'
import type { Instant } from '../../../model/time/instant.ts'
import type { SearchParams } from '../../url-search.ts'

type Parameters = Readonly<Record<string, string>>

interface PeriodChoice {
  readonly value: string
  readonly text: string
  /** For the URL and for the request. A link to a month names its dates, so that it still shows that month later. */
  readonly parameters: Parameters
}

/** Returns the periods to offer, and the one that the URL has, which is among them. */
export function periodChoices(
  params: SearchParams,
  { now, isUtc }: { readonly now: Instant; readonly isUtc: boolean },
): { readonly choices: readonly PeriodChoice[]; readonly chosen: PeriodChoice } {
  const today = new Date(now)
  const startOfMonth = (offset: number): string =>
    (isUtc
      ? new Date(Date.UTC(today.getUTCFullYear(), today.getUTCMonth() + offset))
      : new Date(today.getFullYear(), today.getMonth() + offset)
    ).toISOString()
  const usual = [
    choice(t`Last day`, { last: '1d' }),
    choice(t`Last week`, { last: '7d' }),
    choice(t`Last 14 days`, { last: '14d' }),
    choice(t`Last 30 days`, { last: '30d' }),
    choice(t`Last month`, { from: startOfMonth(-1), to: startOfMonth(0) }),
  ]
  const given = ['last', 'from', 'to'].flatMap((name) => params[name]?.slice(-1).map((value) => [name, value]) ?? [])
  const parameters: Parameters = given.length === 0 ? { last: '7d' } : Object.fromEntries(given)
  const own = choice(parameters.last ?? t`Other period`, parameters)
  const chosen = usual.find(({ value }) => value === own.value)
  return chosen ? { choices: usual, chosen } : { choices: [...usual, own], chosen: own }
}

function choice(text: string, parameters: Parameters): PeriodChoice {
  return { value: Object.values(parameters).join('/'), text, parameters }
}
