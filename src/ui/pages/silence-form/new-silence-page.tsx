// The page that creates a silence. The URL can fill in the form, as in
// `#/silences/new?filter={alertname="DiskFull"}&comment=…`.

import { t } from '@lingui/core/macro'
import { useNavigate, useSearch } from '@tanstack/react-router'
import { useMemo, useState } from 'react'
import type { WireGroups } from '../../../api/tocsin/schema.ts'
import { useAllGroups } from '../../api/queries.ts'
import { PageTitle } from '../../components/frame/page-title.tsx'
import { type Chip, formatFilters } from '../../filter/chip.ts'
import { useServices } from '../../services.tsx'
import { formatUrlSearch, type SearchParams } from '../../url-search.ts'
import { chosenDraft, hasChoice } from './choice/chosen-draft.ts'
import { draftFromUrl, type SilenceDraft } from './draft.ts'
import { SilenceForm } from './silence-form.tsx'
import { useDraft } from './use-draft.ts'
import { useVisitName } from './use-stored-edits.ts'

export function NewSilencePage() {
  const params = useSearch({ strict: false }) as SearchParams // parseUrlSearch returns SearchParams
  const navigate = useNavigate()
  const { data, error } = useAllGroups()
  const url = formatUrlSearch(params)
  const [form, setForm] = useState<OpenForm>({ key: 0, url, urls: [url] })
  if (url !== form.url) setForm(formAt(url, form))
  const { key, urls } = form
  const showInUrl = (chips: readonly Chip[]): void => {
    const search = { ...params, filter: formatFilters(chips) }
    setForm({ ...form, urls: [...urls, formatUrlSearch(search)] })
    void navigate({ to: '/silences/new', search, replace: true })
  }
  return (
    <>
      <PageTitle>{t`New silence`}</PageTitle>
      {!hasChoice(params) && <NewSilence key={key} urls={urls} params={params} onChips={showInUrl} />}
      {hasChoice(params) && data && <NewSilence key={key} urls={urls} params={params} choiceAmong={data} />}
      {hasChoice(params) && !data && <p className="quiet">{error?.message ?? t`Loading alerts`}</p>}
    </>
  )
}

interface OpenForm {
  readonly key: number
  /** The search part of the current URL. */
  readonly url: string
  /** Those that the form has had, or is about to get, because its URL follows its matchers. */
  readonly urls: readonly string[]
}

/**
 * Returns the form after its URL has changed. A URL that it has not had is a link to another form. So is the empty one,
 * unless the user has just removed the last matcher.
 */
function formAt(url: string, form: OpenForm): OpenForm {
  const isOwn = url === '' ? form.urls.at(-1) === '' : form.urls.includes(url)
  return isOwn ? { ...form, url } : { key: form.key + 1, url, urls: [url] }
}

interface NewSilenceProps {
  readonly urls: readonly string[]
  readonly params: SearchParams
  /** All alerts, if the URL names some of them. */
  readonly choiceAmong?: WireGroups
  readonly onChips?: (chips: readonly Chip[]) => void
}

function NewSilence({ urls, params, choiceAmong, onChips }: NewSilenceProps) {
  const { creator, timeZone } = useServices().settings
  // The alerts in the cache may be outdated at first, so the matchers follow them until the user edits these.
  const initial = useMemo(
    () => ({
      ...draftFromUrl(params, creator.value, timeZone.value),
      ...(choiceAmong && chosenDraft(params, choiceAmong)),
    }),
    [params, choiceAmong, creator, timeZone],
  )
  const visit = useVisitName()
  const names = urls.map((url) => url || visit)
  const draftState = useDraft(initial, names)
  const change = (changed: Partial<SilenceDraft>): void => {
    draftState.change(changed)
    if (changed.chips !== undefined) onChips?.(changed.chips)
  }
  return <SilenceForm draftState={{ ...draftState, change }} replaced={undefined} />
}
