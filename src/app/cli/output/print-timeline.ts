// Prints the timeline of `history --timeline`: for a person, as Markdown, or as JSON.

import { isoTime } from '../../../api/tocsin/iso-time.ts'
import type { WireTimeline } from '../../../features/history/timeline/schema.ts'
import {
  closingTexts,
  lineText,
  type TimeFormat,
  timelineMarkdown,
} from '../../../features/history/timeline/timeline-text.ts'
import type { Invocation } from '../command.ts'
import { singleLine } from '../commands/single-line.ts'
import { jsonLine, localTimes } from './output-format.ts'
import { printLines, printNote, styled } from './terminal.ts'

/** @param options.page the address of the web UI's History tab */
export function printTimeline(
  timeline: WireTimeline,
  { flags, io }: Pick<Invocation, 'flags' | 'io'>,
  { page, isMarkdown }: { readonly page: string; readonly isMarkdown: boolean },
): void {
  const inLayout = (layout: string) => (at: number) => localTimes({ ...flags, 'date.format': layout })(isoTime(at))
  const zone = new Intl.DateTimeFormat().resolvedOptions().timeZone
  const format: TimeFormat = { date: inLayout('2006-01-02'), time: inLayout('15:04:05'), zone }
  if (isMarkdown || flags.output === 'json') {
    io.stdout(isMarkdown ? timelineMarkdown(timeline, format, page) : jsonLine(timeline))
    return
  }
  const lines = timeline.lines.flatMap((line) => {
    const at = localTimes(flags)(line.at)
    const text = singleLine(lineText(line, format))
    const link = flags.output === 'extended' ? [`  ${page}?${line.search}`] : []
    return [io.screen?.wrap(`${styled('bold', at)}  ${text}`) ?? `${at}  ${text}`, ...link]
  })
  printLines(io, [...lines, ...closingTexts(timeline, format).map(singleLine)])
  if (lines.length > 0 && flags.output === 'simple')
    printNote(io, 'With --output=extended, each line has a link to its entries.')
}
