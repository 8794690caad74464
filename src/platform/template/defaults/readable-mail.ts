// Words an outline as the HTML of a mail. It is laid out with tables and inline styles, and its buttons have borders in
// place of padding, because Outlook knows little else.

import { type Excerpt, excerptOf, type Part } from '../../../model/message/excerpt.ts'
import type { Link } from '../../../model/message/links.ts'
import { escapeHtml } from '../../../model/message/markup.ts'
import type { Entry, Outline } from '../../../model/message/outline.ts'
import { briefly, headingOf, joined, labelsHeading, type WrittenText } from '../../../model/message/outline-text.ts'
import { linesOf, oneLine } from '../../../model/message/shorten.ts'
import { levelOf, rankOfValue } from '../../../model/severity.ts'
import { hiddenPreview, severityColors, styles } from './mail-style.ts'

/** Gmail clips a mail above 102 kB. This leaves room for the transfer encoding and the frame. */
const room = 60_000

/** Returns the card of the mail, with its title. */
export function mailCard(outline: Outline): WrittenText {
  const excerpt = excerptOf(outline, { room, write: (part) => write(part, outline), writesInFull: true })
  const labels = joined(excerpt.labels, ', ')
  const color = colorOf(outline)
  const state = [...outline.occasions.flatMap(({ tag }) => tag ?? []), outline.counts || 'Notice'].join(' · ')
  const text = `${hiddenPreview(escapeHtml(previewOf(outline)))}
<table role="presentation" class="card" width="600" cellpadding="0" cellspacing="0" border="0" bgcolor="#ffffff" style="${styles.card};table-layout:fixed">
<tr><td class="state pad" align="left" bgcolor="${color}" style="${styles.state};background-color:${color}">${escapeHtml(state)}</td></tr>
<tr><td class="pad ink" align="left" style="${styles.pad};word-break:break-word">
<h1 class="ink" style="${styles.title}">${escapeHtml(oneLine(outline.subject, 500))}</h1>
${paragraphs([...excerpt.occasions, ...excerpt.texts.slice(0, outline.sentenceCount)])}
<div>${joined(excerpt.links, ' ')}</div>
${excerpt.sections.map(sectionHtml).join('\n')}
${paragraphs(excerpt.texts.slice(outline.sentenceCount))}
${labels && `<p class="quiet line" style="${styles.rule};font-weight:400">${labelsHeading(outline)}: ${labels}</p>`}
</td></tr></table>`
  return { text, leftOut: excerpt.leftOut }
}

function sectionHtml({ change, details, names, more }: Excerpt['sections'][number]): string {
  return [
    `<h2 class="quiet line" style="${styles.rule}">${headingOf(change)}</h2>`,
    ...details.flatMap(({ texts }) => texts),
    names.length > 0 ? `<ul class="ink" style="${styles.text};padding-left:20px">${names.join('')}</ul>` : '',
    paragraph(more > 0 ? `… and ${more} more` : ''),
  ].join('\n')
}

function write(part: Part, outline: Outline): string {
  switch (part.kind) {
    case 'text':
      return lines(part.text, part.max)
    case 'label':
      return part.label.isRepeated ? '' : escapeHtml(oneLine(part.label.pair, room))
    case 'link': {
      const isMain = part.link.text === 'Acknowledge' || part.link.text === 'Open'
      return anchor(part.link, isMain ? `style="${styles.mainPill}"` : `class="pill" style="${styles.pill}"`)
    }
    case 'name':
      return `<li>${escapeHtml(briefly(part, outline, { room: room }))}</li>`
    case 'details':
      return alertHtml(part.entry, part.max)
    default:
      return part satisfies never
  }
}

/** Has all labels and annotations of the alert that the card does not have for all. */
function alertHtml({ name, severity, time, answer, details }: Entry, maxTextLength: number): string {
  const { texts, labels, links } = details()
  const color = severityColors[levelOf(rankOfValue(severity))]
  const chip =
    severity && `<span style="${styles.chip};background-color:${color}">${escapeHtml(oneLine(severity, 20))}</span> `
  const pairs = labels.flatMap(({ pair, isRepeated }) => (isRepeated ? [] : pair)).join(', ')
  const facts = [joined([time, answer], ' · '), pairs].map((text) => escapeHtml(oneLine(text, maxTextLength)))
  const anchors = links.map((link) => anchor(link, `class="link" style="${styles.action}"`)).join(' · ')
  return (
    paragraph(chip + escapeHtml(oneLine(name, maxTextLength)), `${styles.summary};margin-top:12px`) +
    paragraph(texts.map((text) => lines(text, maxTextLength)).join('<br>'), `${styles.text};margin-top:4px`) +
    `<div class="quiet" style="${styles.facts}">${joined([...facts, anchors], '<br>')}</div>`
  )
}

function anchor({ text, url }: Link, look: string): string {
  return `<a href="${escapeHtml(url)}" ${look}>${text}</a>`
}

function paragraphs(htmls: readonly string[]): string {
  return htmls.map((html) => paragraph(html)).join('')
}

function paragraph(html: string, style: string = styles.text): string {
  return html && `<p class="ink" style="${style}">${html}</p>`
}

function lines(text: string, max: number): string {
  return linesOf(text, max).map(escapeHtml).join('<br>')
}

/** Green only if all alerts are known to have resolved. */
function colorOf({ sections, severity }: Outline): string {
  const isResolved = sections.length === 1 && sections[0]?.change === 'resolved'
  return severityColors[severity ?? (isResolved ? 'resolved' : 'other')]
}

/** What a list of mails shows after the subject. */
function previewOf({ sections: [section], texts: [text = ''], entryOf }: Outline): string {
  const entry = section?.alerts[0] && entryOf(section.alerts[0], section.change)
  return oneLine(joined([entry?.name ?? '', entry?.details().texts[0] ?? text], ': '), 200)
}
