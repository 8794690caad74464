// The annotations of an alert. The views file may put some of them first, and hide others until the user asks for them.

import { t } from '@lingui/core/macro'
import { runbookNames, textNames } from '../../../../model/annotation-names.ts'
import { runbookHref } from '../../../alerts/external-links.ts'
import { useSharedViews } from '../../../api/queries.ts'
import { Fact, FactList } from '../../../components/fact-list/fact-list.tsx'
import { TextWithLinks } from '../../../components/text/safe-link.tsx'
import { type Labels, labelOf } from '../../../filter/labels.ts'

/** Those that say what is wrong come first. The runbook has a button instead, if it is only a URL. */
export function AnnotationFacts({ annotations }: { readonly annotations: Labels }) {
  const { first = [], hidden = [] } = useSharedViews().data?.annotations ?? {}
  const all = new Set([...first, ...textNames, ...runbookNames, ...Object.keys(annotations)])
  const isButton = (name: string) => runbookNames.includes(name) && annotations[name] === runbookHref(annotations)
  const names = [...all].filter((name) => Object.hasOwn(annotations, name) && !isButton(name))
  const facts = names.map((name) => {
    const text = <TextWithLinks text={labelOf(annotations, name)} />
    return (
      <Fact key={name} name={name}>
        {hidden.includes(name) ? (
          <details>
            <summary>{t`Show`}</summary>
            <div>{text}</div>
          </details>
        ) : (
          text
        )}
      </Fact>
    )
  })
  return facts.length > 0 && <FactList>{facts}</FactList>
}
