// The annotations of an alert. The views file may put some of them first, and hide others until the user asks for them.

import { t } from '@lingui/core/macro'
import { runbookNames, textNames } from '../../../../model/annotation-names.ts'
import { useSharedViews } from '../../../api/queries.ts'
import { Fact } from '../../../components/fact-list/fact-list.tsx'
import { TextWithLinks } from '../../../components/text/safe-link.tsx'
import { type Labels, labelOf } from '../../../filter/labels.ts'

/** Renders the facts of a `FactList`, first those that say what is wrong and what to do. */
export function AnnotationFacts({ annotations }: { readonly annotations: Labels }) {
  const { first = [], hidden = [] } = useSharedViews().data?.annotations ?? {}
  const all = new Set([...first, ...textNames, ...runbookNames, ...Object.keys(annotations)])
  const names = [...all].filter((name) => Object.hasOwn(annotations, name))
  return names.map((name) => {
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
}
