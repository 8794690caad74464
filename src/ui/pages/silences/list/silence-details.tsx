// The fields of a silence that its line in the list has no room for. The page of a single silence has them too.

import { t } from '@lingui/core/macro'
import { Link } from '@tanstack/react-router'
import { Fragment } from 'react'
import type { Matcher } from '../../../../model/matchers/matcher.ts'
import { buttonClass } from '../../../components/button/button.tsx'
import { CopyButton } from '../../../components/button/copy-button.tsx'
import { Fact, FactList } from '../../../components/fact-list/fact-list.tsx'
import { MatcherChip } from '../../../components/labels/matcher-chip.tsx'
import { TextWithLinks } from '../../../components/text/safe-link.tsx'
import { ExactTime } from '../../../components/time/times.tsx'
import { ScheduleLink } from '../../../silences/schedule-link.tsx'
import { ownAnnotations, scheduleIdOf } from '../../../silences/wire-silence.ts'
import type { SilenceItem } from '../model/silence-item.ts'
import classes from './silence-details.module.css'

/** What an opened line shows. */
export function SilenceDetails({ item, hasMatchers }: { readonly item: SilenceItem; readonly hasMatchers: boolean }) {
  return (
    <div className={classes.details}>
      <FactList>
        {hasMatchers && (
          <Fact name={t`Matchers`}>
            <MatcherSets sets={[item.matchers, ...item.alternatives]} />
          </Fact>
        )}
        <SilenceFacts item={item} />
      </FactList>
      <div className={classes.actions}>
        <SilenceLinks id={item.silence.id} />
      </div>
    </div>
  )
}

/** The content of a `FactList`, without the matchers. */
export function SilenceFacts({ item: { silence, receivers } }: { readonly item: SilenceItem }) {
  const scheduleId = scheduleIdOf(silence)
  return (
    <>
      {receivers.length > 0 && (
        <Fact name={t`Only for receivers`}>
          <MatcherSets sets={receivers} />
        </Fact>
      )}
      <Fact name={t`Start`}>
        <ExactTime at={silence.startsAt} />
      </Fact>
      <Fact name={t`End`}>
        <ExactTime at={silence.endsAt} />
      </Fact>
      <Fact name={t`Updated`}>
        <ExactTime at={silence.updatedAt} />
      </Fact>
      {scheduleId !== undefined && (
        <Fact name={t`Schedule`}>
          <ScheduleLink id={scheduleId} />
        </Fact>
      )}
      {ownAnnotations(silence).map(([name, text]) => (
        <Fact key={name} name={name}>
          <TextWithLinks text={text} />
        </Fact>
      ))}
      <Fact name="ID">
        <Link to="/silences/$silenceId" params={{ silenceId: silence.id }} className="mono">
          {silence.id}
        </Link>
      </Fact>
    </>
  )
}

/** The link to the history of a silence, and the button that copies the link to its page. */
export function SilenceLinks({ id }: { readonly id: string }) {
  return (
    <>
      <Link className={buttonClass('text')} to="/history" search={{ search: [id] }}>{t`History`}</Link>
      <CopyButton
        variant="text"
        text={() => new URL(`#/silences/${id}`, location.href).href}
      >{t`Copy link`}</CopyButton>
    </>
  )
}

/** Shows sets of matchers of which one has to match. */
function MatcherSets({ sets }: { readonly sets: readonly (readonly Matcher[])[] }) {
  const parts = sets.flatMap((set) => [undefined, ...set]).slice(1)
  return (
    <span className={classes.chips}>
      {parts.map((matcher, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a silence may have the same matcher twice, and their order never changes
        <Fragment key={index}>{matcher ? <MatcherChip matcher={matcher} /> : <span>{t`or`}</span>}</Fragment>
      ))}
    </span>
  )
}
