// The page that creates a silence. The URL can fill in the form, as in `#/silences/new?filter={alertname="DiskFull"}&comment=…`.

import { t } from '@lingui/core/macro'
import { useNavigate, useSearch } from '@tanstack/react-router'
import { useEffect, useRef, useState } from 'react'
import { PageTitle } from '../../components/frame/page-title.tsx'
import { formatFilters } from '../../filter/chip.ts'
import { useServices } from '../../services.tsx'
import type { SearchParams } from '../../url-search.ts'
import { draftFromUrl } from './draft.ts'
import { SilenceForm } from './silence-form.tsx'
import { useDraft } from './use-draft.ts'

export function NewSilencePage() {
  const params = useSearch({ strict: false }) as SearchParams // parseUrlSearch returns SearchParams
  const { settings } = useServices()
  const [initialDraft] = useState(() => draftFromUrl(params, settings.creator.value))
  const draftState = useDraft(initialDraft)
  const navigate = useNavigate()
  const { chips } = draftState.draft
  const chipsInUrl = useRef(chips)
  useEffect(() => {
    if (chipsInUrl.current === chips) return
    chipsInUrl.current = chips
    void navigate({ to: '/silences/new', search: { ...params, filter: formatFilters(chips) }, replace: true })
  }, [chips, navigate, params])
  return (
    <>
      <PageTitle>{t`New silence`}</PageTitle>
      <SilenceForm draftState={draftState} replaced={undefined} />
    </>
  )
}
