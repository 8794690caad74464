// The annotations of an alert. The views file may put some of them first, and hide others until the user asks for them.

import { t } from '@lingui/core/macro'
import { useSharedViews } from '../../../api/queries.ts'
import { Fact } from '../../../components/fact-list/fact-list.tsx'
import { TextWithLinks } from '../../../components/text/safe-link.tsx'
import { type Labels, labelOf } from '../../../filter/labels.ts'

export function AnnotationFacts({ annotations }: { readonly annotations: Labels }) {
  const { first = [], hidden = [] } = useSharedViews().data?.annotations ?? {}
  const names = new Set([...first.filter((name) => Object.hasOwn(annotations, name)), ...Object.keys(annotations)])
  return [...names].map((name) => {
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
