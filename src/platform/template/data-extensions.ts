// The data that only Tocsin's templates have. They are methods, so printing the data, also as JSON, gives what
// Alertmanager prints.

import { dereference } from '../../formats/go/value/inspect-value.ts'
import { type GoMethod, type GoType, Scalar, Struct, type Value } from '../../formats/go/value/value.ts'
import { hasExpired } from '../../model/alert.ts'
import { silenceURL } from '../../model/message/links.ts'
import { type Markup, markups, shortAndPlain } from '../../model/message/markup.ts'
import { fires, type MessageAlert, type Outline } from '../../model/message/outline.ts'
import { type WrittenText, writeText } from '../../model/message/outline-text.ts'
import { threadTitleOf, titleOf } from '../../model/message/title.ts'
import { mailCard } from './defaults/readable-mail.ts'
import { htmlType } from './functions/text-functions.ts'

/** What the methods of a notification's data return. */
export interface DataExtensions {
  /** How many alerts the message leaves out. */
  readonly truncatedAlerts?: number
  /** Called when a template reads that number. */
  readonly onCountRead?: () => void
  readonly idempotencyKey?: string
  readonly threadKey?: () => string
  readonly acknowledgeURL?: string | undefined
  readonly acknowledgedBy?: string | undefined
  readonly acknowledgedNote?: string | undefined
  /** As a person reads it, such as `04:22`. */
  readonly acknowledgedUntil?: string | undefined
  readonly externalURL: string
  readonly alerts: readonly MessageAlert[]
  /** See `MessageStyle`. */
  readonly isReadable?: boolean | undefined
  readonly isShort?: boolean | undefined
  /** Whether the title is the subject of a mail in a thread. */
  readonly isInThread?: boolean
  /** Returns the outline of all alerts. It is made at the first call. */
  readonly outline: () => Outline
  /** The markup of the option that is being rendered. Plain text by default. */
  readonly markup?: Markup
  /** How many characters the outline's title, and its text, may take. */
  readonly room?: number
  /** Called when the title or the text of the outline is printed. */
  readonly onWritten?: (written: Pick<WrittenText, 'text'> & Partial<WrittenText>) => void
}

/** What the methods of an alert return. */
export interface AlertExtensions extends MessageAlert {
  readonly externalURL: string
}

/** A struct of Alertmanager's, with what Tocsin's methods need. */
export class Extended<E> extends Struct {
  readonly extensions: E

  constructor(type: GoType, values: readonly Value[], extensions: E) {
    super(type, values)
    this.extensions = extensions
  }
}

/** The room of a text without a limit. It names about a thousand alerts. */
const defaultRoom = 30_000

export const dataMethods = methodsOf<DataExtensions>({
  TruncatedAlerts({ truncatedAlerts = 0, onCountRead }) {
    onCountRead?.()
    return BigInt(truncatedAlerts)
  },
  IdempotencyKey: ({ idempotencyKey = '' }) => idempotencyKey,
  ThreadKey: ({ threadKey }) => threadKey?.() ?? '',
  AcknowledgeURL: ({ acknowledgeURL = '' }) => acknowledgeURL,
  AcknowledgedBy: ({ acknowledgedBy = '' }) => acknowledgedBy,
  AcknowledgedNote: ({ acknowledgedNote = '' }) => acknowledgedNote,
  AcknowledgedUntil: ({ acknowledgedUntil = '' }) => acknowledgedUntil,
  SilenceURL: ({ externalURL, alerts }) =>
    silenceURL(
      externalURL,
      alerts.map(({ alert }) => alert.labels),
    ),
  // The templates `tocsin.title`, `tocsin.text`, `tocsin.message` and `tocsin.mail` print these.
  IsReadable: ({ isReadable = false }) => isReadable,
  IsDoubtful: isDoubtful,
  ReadableMood: (data) => readableMood(data) ?? '',
  ReadableTitle: (data) => inMarkup(title(data), data),
  ReadableText: (data) => inMarkup(text(data), data),
  ReadableMessage(data) {
    const { bold, lineBreak } = markupOf(data)
    return inMarkup(bold(title(data)) + lineBreak + text(data), data)
  },
  ReadableMail({ outline, onWritten }) {
    const card = mailCard(outline())
    onWritten?.(card)
    return new Scalar(htmlType, card.text)
  },
})

export const alertMethods = methodsOf<AlertExtensions>({
  SilenceURL: ({ externalURL, alert }) => silenceURL(externalURL, [alert.labels]),
  Expired: ({ status, alert }) => status === 'resolved' && hasExpired(alert),
})

/** Whether an item of `.Alerts` is new to the receiver. */
export function isNewAlert(alert: Value): boolean {
  return alert instanceof Extended && alert.extensions.isNew === true
}

/** Whether nothing fires in a readable message, but not all is known to have resolved. */
function isDoubtful({ isReadable = false, outline }: DataExtensions): boolean {
  const { sections = [] } = isReadable ? outline() : {}
  return !sections.some(fires) && sections.at(-1)?.change === 'no longer reported'
}

/**
 * Returns why the colour of a readable message is neither red nor green: its alerts are not critical, or have only
 * timed out.
 */
export function readableMood(data: DataExtensions): 'warning' | 'info' | undefined {
  const severity = data.isReadable ? data.outline().severity : undefined
  if (severity === 'warning' || isDoubtful(data)) return 'warning'
  return severity === 'info' ? severity : undefined
}

/** Returns the markup in which the outline is written. */
export function markupOf({ markup = markups.plain, isShort }: Pick<DataExtensions, 'markup' | 'isShort'>): Markup {
  return isShort ? shortAndPlain(markup) : markup
}

function title(data: DataExtensions): string {
  const { outline, isInThread, room, onWritten } = data
  const text = markupOf(data).escape(isInThread ? threadTitleOf(outline()) : titleOf(outline(), room))
  onWritten?.({ text })
  return text
}

function text(data: DataExtensions): string {
  const written = writeText(data.outline(), markupOf(data), data.room ?? defaultRoom)
  data.onWritten?.(written)
  return written.text
}

/** HTML must not be escaped a second time. */
function inMarkup(text: string, { markup }: DataExtensions): Value {
  return markup?.isHtml ? new Scalar(htmlType, text) : text
}

function methodsOf<E>(readers: Readonly<Record<string, (extensions: E) => Value>>): ReadonlyMap<string, GoMethod> {
  return new Map(
    Object.entries(readers).map(([name, read]) => {
      // Only `Extended` structs are made with the types that have these methods.
      const call = (receiver: Value): Value => read((dereference(receiver).value as Extended<E>).extensions)
      return [name, { parameters: [], call }]
    }),
  )
}
