// Lets a long name such as KubePersistentVolumeFillingUp, or a URL, wrap between its words.

import { Fragment, type ReactNode } from 'react'

/** A short name fits its column, and an endless one wraps anywhere. */
export function withBreaks(name: string): ReactNode {
  if (name.length < 24 || name.length > 100) return name
  return name.split(/(?<=[a-z])(?=[A-Z/.])/).map((word, index) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: the words of a name never move
    <Fragment key={index}>
      {index > 0 && <wbr />}
      {word}
    </Fragment>
  ))
}
