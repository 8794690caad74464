// Finds the letters that would be misread in a YAML file that was saved in an encoding such as Windows-1252.

import { withLineFeeds } from '../../formats/line-feeds.ts'
import { ConfigError, fileProblem } from './config-error.ts'

/**
 * Throws a ConfigError with the position of the first byte that is not UTF-8. The error does not quote the line, which
 * may contain a password.
 * @param text a Go string, from `decodeKeepingBytes`
 */
export function checkEncoding(text: string, file: string, { skipsComments = false } = {}): void {
  if (text.isWellFormed()) return
  for (const [index, line] of withLineFeeds(text).split('\n').entries()) {
    const at = (skipsComments ? line.replace(/(?:^|\s)#.*/, '') : line).search(/\p{Surrogate}/u)
    if (at < 0) continue
    const problem = fileProblem(file, 'this file is not UTF-8', 'It may be in Windows-1252. Save it as UTF-8.')
    throw new ConfigError([{ ...problem, line: index + 1, column: at + 1 }])
  }
}
