// Words the preview of a receiver, for a terminal and as a web page. The functions are pure.

import type { WirePreview, WirePreviewMessage } from '../../../features/simulation/preview/schema.ts'
import { integrationLabel, parseIntegrationName } from '../../../model/integration-name.ts'
import { LabelSet } from '../../../model/labels/label-set.ts'
import { escapeHtml } from '../../../model/message/markup.ts'

const caseTitles = {
  several: 'Several alerts that differ',
  one: 'One alert',
  'partly resolved': 'Partly resolved',
  resolved: 'Resolved',
} as const
const sources = { firing: 'firing alerts', history: 'alerts from the history', samples: 'sample alerts' } as const

/** @param options.hasHtml whether to print the HTML of mails */
export function previewText(preview: WirePreview, options: { readonly hasHtml: boolean }): string {
  const cases = preview.cases.map(({ name, messages }) =>
    [`== ${caseTitles[name]}`, ...messages.map((each) => messageText(each, options))].join('\n'),
  )
  // The texts of alerts must not control the terminal.
  return `${[introduction(preview), ...cases].join('\n\n')}\n`.replace(/[^\P{Cc}\n\t]/gu, ' ')
}

/** Returns a page that shows each mail in a frame. It loads nothing, and runs no script. */
export function previewPage(preview: WirePreview): string {
  const messageHtml = (message: WirePreviewMessage): string => {
    const html = message.fields.find((field) => isMailHtml(field, message))
    const text = messageText(
      { ...message, fields: message.fields.filter((field) => field !== html) },
      { hasHtml: false },
    )
    return `<pre>${escapeHtml(text)}</pre>${html ? `<iframe sandbox title="Mail" srcdoc="${escapeHtml(html.value)}"></iframe>` : ''}`
  }
  return `<!doctype html>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<title>${escapeHtml(preview.receiver)}</title>
<style>body { font-family: sans-serif } pre { white-space: pre-wrap; overflow-wrap: anywhere } iframe { width: min(700px, 100%); height: 700px; border: 1px solid #888 }</style>
<pre>${escapeHtml(introduction(preview))}</pre>
${preview.cases.map(({ name, messages }) => `<h2>${caseTitles[name]}</h2>\n${messages.map(messageHtml).join('\n')}`).join('\n')}
`
}

function introduction({
  receiver,
  source,
  group,
  alerts,
  isForeign,
  hasCopy,
  missing,
  hints = [],
}: WirePreview): string {
  return [
    `${receiver}, with ${alerts} ${sources[source]} of the group ${LabelSet.fromRecord(group)}. Nothing is sent.`,
    ...(source === 'samples' ? ['No real alerts were found, so these are made up.'] : []),
    ...(isForeign ? ['No route sends these alerts to this receiver.'] : []),
    ...(hasCopy ? ['The group has one alert, so the second is a modified copy.'] : []),
    ...(missing.length > 0
      ? [`The templates use fields that none of this receiver's matching alerts have: ${missing.join(', ')}`]
      : []),
    ...hints.map((hint) => `Hint: ${hint}`),
  ].join('\n')
}

function messageText(message: WirePreviewMessage, { hasHtml }: { readonly hasHtml: boolean }): string {
  const { fields, error } = message
  const integration = integrationLabel(parseIntegrationName(message.integration))
  const line = (name: string, value: string): string =>
    `  ${name}:${value.includes('\n') ? `\n${value}`.replaceAll('\n', '\n    | ') : ` ${value || '(empty)'}`}`
  const lines = fields.flatMap((field) => {
    const { path, value, whole } = field
    if (!hasHtml && isMailHtml(field, message))
      return line(path, `${value.length} characters: see --html=FILE, or --output=extended`)
    return whole === undefined
      ? line(path, value)
      : [line(`${path}, shortened to the limit`, value), line(`${path}, whole`, whole)]
  })
  if (error !== undefined) return [`${integration} failed: ${error}`, ...lines].join('\n')
  return lines.length === 0 ? `${integration} sends no text in this case` : [integration, ...lines].join('\n')
}

function isMailHtml(
  { path, value }: WirePreviewMessage['fields'][number],
  { integration }: WirePreviewMessage,
): boolean {
  return path === 'html' && value !== '' && integration.startsWith('email')
}
