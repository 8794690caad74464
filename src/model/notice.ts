// A notice: a message from Tocsin itself, such as a reminder.

import { type Alert, withAnnotations } from './alert.ts'

/**
 * The receiver gets a notice as one notification with one firing alert. It cannot be suppressed, is not repeated, and
 * never resolves.
 */
export interface Notice {
  /**
   * Of all notices with the same id and receiver, a cluster sends only one within the retention of its notification
   * log.
   */
  readonly id: string
  readonly receiver: string
  /** Must include `alertname`. */
  readonly labels: Readonly<Record<string, string>>
  readonly annotations: Readonly<Record<string, string>>
  /** What the alert links to below the external URL, such as `/#/silences`. */
  readonly path?: string
  /**
   * What it is about, such as the fingerprints of alerts. It replaces the undelivered notices to its receiver that have
   * one of these too. Otherwise, "restarting pg-1" could arrive after "do not restart pg-1" when an outage ends.
   */
  readonly topics?: readonly string[]
}

/**
 * Queues a notice. Resolves when the notice is on disk. Never rejects: if the write fails, the notice is sent all the
 * same.
 */
export type SendNotice = (notice: Notice) => Promise<void>

/** The name of the notice that someone has acknowledged alerts. */
export const acknowledgedName = 'AlertAcknowledged'

/** The name of the first alert of a digest, which summarizes the others. */
export const digestName = 'TocsinDigest'

/** The label that keeps notices apart in a digest. Different notices may have the same labels otherwise. */
export const noticeLabel = 'tocsin_notice'

/** Whether an alert of a digest is a notice, and therefore not in the alert store. */
export function isNoticeAlert({ labels }: Alert): boolean {
  return labels.has(noticeLabel)
}

const privatePrefix = 'Only for you: '

/** Marks a line of a notice's description that is for its receiver alone. A fallback may be the whole team's chat. */
export function privateLine(text: string): string {
  return privatePrefix + text
}

/** Returns the alert of a notice without what `privateLine` has marked. */
export function withoutPrivateLines(alert: Alert): Alert {
  const lines = alert.annotations.get('description').split('\n')
  const kept = lines.filter((line) => !line.startsWith(privatePrefix))
  return kept.length === lines.length ? alert : withAnnotations(alert, [['description', kept.join('\n')]])
}

const maxQuotes = 10
const quotePrefix = 'Before that: '

/** Adds the summaries of those replaced notices to the description that have further topics, so that none is lost. */
export function withQuotes(
  notice: Notice,
  replaced: readonly { readonly alert: Alert; readonly topics?: readonly string[] | undefined }[],
): Notice {
  const own = new Set(notice.topics)
  const quotes = replaced.flatMap(({ alert: { annotations }, topics }) => [
    // It may have replaced others itself.
    ...annotations
      .get('description')
      .split('\n')
      .filter((line) => line.startsWith(quotePrefix)),
    ...(own.isSupersetOf(new Set(topics)) ? [] : [quotePrefix + annotations.get('summary').replaceAll('\n', ' ')]),
  ])
  if (quotes.length === 0) return notice
  const description = [notice.annotations.description ?? [], quotes.slice(-maxQuotes)].flat().join('\n')
  return { ...notice, annotations: { ...notice.annotations, description } }
}
