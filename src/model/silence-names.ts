// Names the people behind a silence or a schedule of the API, for the web page and the commands.

import { t } from '#translate'
import { silenceAnnotations } from './silence-annotations.ts'

interface Attributed {
  readonly createdBy: string
  readonly annotations?: Readonly<Record<string, string>> | undefined
}

/** Returns the creator, and the author if that is someone else. */
export function namesOn({ createdBy, annotations }: Attributed): readonly string[] {
  const author = annotations?.[silenceAnnotations.author]
  return author && author !== createdBy ? [createdBy, author] : [createdBy]
}

/** Returns `ana`, or `ci (author: job-812)`. */
export function creatorText(silence: Attributed): string {
  const [creator = '', author] = namesOn(silence)
  return author === undefined ? creator : t`${creator} (author: ${author})`
}
