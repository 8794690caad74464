// Chooses as much of an outline as a message has room for, the most important first. The functions are pure.

import type { Alert } from '../alert.ts'
import { isInternal } from './annotation-texts.ts'
import type { Link } from './links.ts'
import { type Change, type Entry, fires, type Outline } from './outline.ts'
import type { ListedLabel } from './subject.ts'

/**
 * A piece of a message. An alert is in it with its `details`, only with its `name`, or not at all. A text is cut after
 * `max` characters.
 */
export type Part =
  | { readonly kind: 'text'; readonly text: string; readonly max: number }
  | { readonly kind: 'label'; readonly label: ListedLabel }
  | { readonly kind: 'link'; readonly link: Link }
  | { readonly kind: 'name'; readonly entry: Entry; readonly change: Change }
  | { readonly kind: 'details'; readonly entry: Entry; readonly change: Change; readonly max: number }

type TextPart = Extract<Part, { max: number }>

/** What is said about all alerts, or about one, each part as its medium has written it. A part without room is ''. */
export interface Block {
  readonly texts: string[]
  readonly labels: string[]
  readonly links: string[]
}

export interface Excerpt extends Block {
  readonly occasions: readonly string[]
  readonly sections: readonly {
    readonly change: Change
    /** The first text of each is the line with its details. */
    readonly details: readonly Block[]
    readonly names: readonly string[]
    /** How many of its alerts are only counted. */
    readonly more: number
  }[]
  readonly leftOut: readonly Alert[]
  /** Whether there was no room for the text of an alert with details. */
  readonly lacksText: boolean
}

interface Medium {
  /** In characters. */
  readonly room: number
  /** May return '' for a label that it does not repeat. */
  readonly write: (part: Part) => string
  /** Whether the details of an alert already have all its texts, labels and links. */
  readonly writesInFull?: boolean
  /** Whether the message should be short rather than complete. */
  readonly isBrief?: boolean
}

/** How many alerts come before the links. */
const few = 3

/** How many alerts have details at most. No one reads more of them. */
const maxDetails = 20

const all = Number.POSITIVE_INFINITY

/** The changes that the receiver does not know yet. */
const recentChanges: readonly Change[] = ['new', 'resolved', 'no longer reported']

/** The approximate length of a separator. */
const separatorLength = 3

/** The approximate length of a section's heading with its count. */
const headingLength = 36

/** A text that is cut shorter says nothing. */
const minText = 40

/**
 * Takes time in proportion to the room. The link to acknowledge and the first alert are in the result, even if there is
 * no room for them.
 */
export function excerptOf(outline: Outline, medium: Medium): Excerpt {
  const excerpt = choose(outline, medium)
  return excerpt.leftOut.length === 0 && (medium.isBrief || !excerpt.lacksText)
    ? excerpt
    : choose({ ...outline, links: outline.links.toSpliced(1, 0, ...outline.overview) }, medium)
}

function choose(outline: Outline, medium: Medium): Excerpt {
  const space = new Space(outline, medium)
  const shared = blockFor(outline)
  const occasions = blockFor({ texts: outline.occasions.map(({ sentence }) => sentence), labels: [], links: [] })
  const forFirst = (count: number, add: (block: FilledBlock) => void): void => {
    if (!medium.writesInFull) space.sections[0]?.details.slice(0, count).forEach(add)
  }
  const addNotes = (block: FilledBlock): void =>
    space.addTexts(block, block.source.texts.filter((text) => !isInternal(text)).length)
  // The order of these statements is that of importance.
  space.addLinks(shared, 'Acknowledge')
  space.name(1)
  space.addTexts(occasions, all)
  space.describe(1)
  space.addTexts(shared, Math.min(1, outline.sentenceCount))
  space.name(few, recentChanges)
  space.addLabels(shared, outline.groupRest.length)
  space.addLinks(shared, 'All alerts', 'Open')
  space.name(maxDetails / 2, recentChanges)
  space.name(few)
  forFirst(1, (block) => space.addTexts(block, 2))
  space.addTexts(shared, outline.sentenceCount)
  space.addLinks(shared, 'Runbook')
  space.describe(few)
  forFirst(few, (block) => space.addLinks(block, 'Runbook'))
  forFirst(few, (block) => space.addTexts(block, 2))
  space.addLinks(shared, 'Silence', 'Silence all')
  space.name(maxDetails, recentChanges)
  space.name(maxDetails / 2)
  space.describe(maxDetails / 2)
  addNotes(shared)
  forFirst(1, addNotes)
  space.name(all, ['new'])
  space.describe(maxDetails)
  forFirst(all, (block) => space.addLinks(block, 'Runbook'))
  space.name(all)
  forFirst(all, (block) => space.addTexts(block, 2))
  space.addLinks(shared, 'Dashboard', 'Source')
  space.completeTexts()
  forFirst(all, addNotes)
  space.completeTexts()
  const blocks = [shared, ...(medium.writesInFull ? [] : (space.sections[0]?.details ?? []))]
  const lacksText = blocks.some(({ texts }) => texts.includes(''))
  if (!medium.isBrief && !lacksText) {
    for (const block of blocks) space.addLabels(block, all)
    forFirst(all, (block) => space.addLinks(block, 'Silence', 'Dashboard'))
    for (const block of blocks) space.addTexts(block, all)
    forFirst(all, (block) => space.addLinks(block, 'Source'))
  }
  return {
    ...shared,
    lacksText,
    occasions: occasions.texts,
    sections: space.sections.map(({ change, alerts, names, details }) => {
      return { change, details, names: names.slice(details.length), more: alerts.length - names.length }
    }),
    leftOut: space.sections.flatMap(({ alerts, names }) => alerts.slice(names.length)),
  }
}

/** Its lists have the places of those in `source`. */
interface FilledBlock extends Block {
  readonly source: Pick<Outline, 'texts' | 'labels' | 'links'>
}

function blockFor(source: FilledBlock['source']): FilledBlock {
  return { source, texts: [], labels: [], links: source.links.map(() => '') }
}

interface FilledSection {
  readonly change: Change
  readonly alerts: readonly Alert[]
  /** Those of its first alerts. */
  readonly names: string[]
  readonly details: FilledBlock[]
}

/** The room of a message while it is being filled. */
class Space {
  readonly sections: readonly FilledSection[]
  readonly #outline: Outline
  readonly #write: Medium['write']
  /** One long text must not take the room of everything else, so it is cut at first. */
  readonly #firstMax: number
  readonly #cut: { readonly texts: string[]; readonly index: number; readonly part: TextPart }[] = []
  #left: number

  constructor(outline: Outline, { room, write }: Medium) {
    this.sections = outline.sections.map((section) => ({ ...section, names: [], details: [] }))
    this.#outline = outline
    this.#write = write
    this.#firstMax = Math.floor(Math.max(room / 4, Math.min(room / 2, 120)))
    this.#left = room - headingLength * outline.sections.length
  }

  /** Names up to `count` alerts of each section, or only of those with these changes. */
  name(count: number, only?: readonly Change[]): void {
    for (const { change, alerts, names } of this.sections) {
      if (only && !only.includes(change)) continue
      for (const alert of alerts.slice(names.length, count)) {
        const name = this.#take({ kind: 'name', entry: this.#outline.entryOf(alert, change), change })
        if (name === '') return
        names.push(name)
      }
    }
  }

  /** Gives up to `count` named alerts their details: the new ones, or else those that still fire. */
  describe(count: number): void {
    const [first] = this.sections
    if (first === undefined || !fires(first)) return
    const { change, alerts, names, details } = first
    for (const alert of alerts.slice(details.length, Math.min(count, names.length))) {
      const entry = this.#outline.entryOf(alert, change)
      const block = blockFor(entry.details())
      const max =
        details.length > 0 ? this.#firstMax : Math.min(this.#firstMax, Math.max(20, this.#left - 2 * headingLength))
      this.#addText(block, { kind: 'details', entry, change, max }, names[details.length])
      if (block.texts[0] === '') return
      details.push(block)
    }
  }

  /** Adds texts until the block has `count`. */
  addTexts(block: FilledBlock, count: number): void {
    for (const text of block.source.texts.slice(block.texts.length, count))
      this.#addText(block, {
        kind: 'text',
        text,
        max: Math.min(this.#firstMax, Math.max(minText, this.#left - separatorLength)),
      })
  }

  /** Adds labels until the block has `count`. */
  addLabels({ source, labels }: FilledBlock, count: number): void {
    for (const label of source.labels.slice(labels.length, count)) labels.push(this.#take({ kind: 'label', label }))
  }

  addLinks({ source, links }: FilledBlock, ...texts: readonly Link['text'][]): void {
    source.links.forEach((link, index) => {
      if (texts.includes(link.text)) links[index] ||= this.#take({ kind: 'link', link })
    })
  }

  /** Gives the texts that were cut the room that is left. */
  completeTexts(): void {
    for (const { texts, index, part } of this.#cut.splice(0)) {
      const cut = texts[index] ?? ''
      // Escapes make a text longer.
      for (const share of [1, 0.7]) {
        const whole = this.#take({ ...part, max: Math.floor(part.max + share * this.#left) - separatorLength }, cut)
        if (whole === '') continue
        texts[index] = whole
        break
      }
    }
  }

  #addText({ source, texts }: FilledBlock, part: TextPart, replaced = ''): void {
    const index = texts.length
    texts.push(this.#take(part, replaced))
    if (texts[index] !== '' && (source.texts[index]?.length ?? 0) > part.max) this.#cut.push({ texts, index, part })
  }

  /**
   * Returns a part as it is written, or '' if there is no room.
   * @param replaced the text whose place it takes
   */
  #take(part: Part, replaced = ''): string {
    const isNeeded =
      part.kind === 'link' ? part.link.text === 'Acknowledge' : part.kind === 'name' && !this.sections[0]?.names[0]
    if (this.#left <= separatorLength && !isNeeded) return ''
    const written = this.#write(part)
    const cost = written === '' ? 0 : written.length + separatorLength - replaced.length
    if (cost > this.#left && !isNeeded) return ''
    this.#left -= cost
    return written
  }
}
