// The toolbar of the Silences page. The user chooses here which silences the page lists, and in which order.

import { t } from '@lingui/core/macro'
import { Link } from '@tanstack/react-router'
import type { Ref } from 'react'
import { buttonClass } from '../../components/button/button.tsx'
import { ChoiceGroup } from '../../components/field/choice-group.tsx'
import { useSearchField } from '../../components/field/use-search-field.ts'
import { MenuButton } from '../../components/menu/menu.tsx'
import { Choices } from '../../components/menu/submenu.tsx'
import { capitalized, formatNumber } from '../../i18n/formats.ts'
import { listedStateNames } from '../../i18n/terms.ts'
import type { SearchParams } from '../../url-search.ts'
import type { CreatorCount } from './model/silence-item.ts'
import {
  type ListedState,
  listedStates,
  readSilencesView,
  type SilenceOrder,
  type SilencesView,
  silenceOrders,
} from './model/silences-view.ts'
import classes from './silences-toolbar.module.css'

interface SilencesToolbarProps {
  readonly view: SilencesView
  /** Undefined until the silences have loaded. */
  readonly counts: Readonly<Record<ListedState, number>> | undefined
  readonly creators: readonly CreatorCount[]
  readonly onChange: (change: Partial<SilencesView>) => void
  readonly onSearchFocus: () => void
  readonly searchRef: Ref<HTMLInputElement>
}

const orderText: Readonly<Record<SilenceOrder, string>> = {
  ending: t`Ending soonest`,
  newest: t`Last updated`,
  mutes: t`Most alerts`,
  creator: t`Creator`,
}

export function SilencesToolbar({ view, counts, creators, onChange, onSearchFocus, searchRef }: SilencesToolbarProps) {
  const [search, setSearch] = useSearchField({
    shown: view.search,
    readSearch,
    onChange: (text) => onChange({ search: text }),
  })
  const menuName = view.creator === '' ? t`View` : `${t`View`}: ${view.creator}`
  return (
    <search className={classes.toolbar} data-toolbar aria-label={t`Silences`}>
      <ChoiceGroup
        label={t`State`}
        isLabelHidden
        value={view.state}
        onChange={(state) => onChange({ state })}
        choices={listedStates.map((state) => ({
          value: state,
          text: capitalized(listedStateNames[state]),
          ...(counts && { count: counts[state] }),
        }))}
      />
      <input
        ref={searchRef}
        onFocus={onSearchFocus}
        type="search"
        className={classes.search}
        aria-label={t`Search silences`}
        placeholder={t`Search matchers, creators, comments…`}
        value={search}
        onChange={(event) => setSearch(event.currentTarget.value)}
      />
      <MenuButton label={menuName} variant="secondary" button={`${menuName} ▾`}>
        <Choices
          label={t`Creator`}
          value={view.creator}
          onChange={(creator) => onChange({ creator })}
          options={[{ value: '', text: t`All` }, ...creatorOptions(creators, view.creator)]}
        />
        <Choices
          label={t`Sort by`}
          value={view.order}
          onChange={(order) => onChange({ order })}
          options={silenceOrders.map((order) => ({ value: order, text: orderText[order] }))}
        />
      </MenuButton>
      <Link to="/silences/calendar" className={buttonClass()}>{t`Calendar`}</Link>
      <Link to="/silences/new" className={buttonClass('primary')}>{t`New silence`}</Link>
    </search>
  )
}

function readSearch(params: SearchParams): string {
  return readSilencesView(params).search
}

/**
 * Returns an option for each creator. The creator in the URL has an option even when no silence is from this creator.
 */
function creatorOptions(creators: readonly CreatorCount[], chosen: string) {
  const isKnown = chosen === '' || creators.some(({ name }) => name === chosen)
  return [...(isKnown ? [] : [{ name: chosen, count: 0 }]), ...creators]
    .filter(({ name }) => name !== '')
    .map(({ name, count }) => ({ value: name, text: `${name} (${formatNumber(count)})` }))
}
