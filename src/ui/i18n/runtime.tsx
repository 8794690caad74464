// What Lingui's macros call at run time. Lingui looks for tags after it has inserted the values into a message. Values
// come from alerts, so this module makes sure that `<0/>` is shown as it is.

import { type MessageDescriptor, setupI18n } from '@lingui/core'
import { compileMessage } from '@lingui/message-utils/compileMessage'
import { TransNoContext, type TransProps } from '@lingui/react/server'
import { cached } from '../cached.ts'
import { formatNumber } from './formats.ts'
import { language } from './language.ts'

type Values = Readonly<Record<string, unknown>>

// Only its readers load a translation. If it does not arrive, an English page is better than none.
const translation = language === 'zh-CN' ? await import('./catalogues/zh-CN.po').catch(() => undefined) : undefined

const lingui = setupI18n({ locale: language, messages: { [language]: translation?.messages ?? {} } })
// English has no catalogue here: each message comes with the code that shows it, so a page loads only its own.
lingui.setMessagesCompiler(cached(compileMessage))

/** The target of the macros `t` and `plural`. */
export const i18n = {
  _: (message: MessageDescriptor): string => lingui._({ ...message, values: mapValues(message.values, literal) }),
}

/**
 * The target of the macro `Trans`. Lingui leaves arrays to React, so texts are wrapped in arrays. Numbers stay, because
 * they select plurals.
 */
export function Trans({ values, ...props }: TransProps) {
  const wrapped = mapValues(values, (value) => (typeof value === 'string' ? [value] : value))
  return <TransNoContext {...props} values={wrapped} lingui={{ i18n: lingui }} />
}

function literal(value: unknown): unknown {
  if (typeof value !== 'number') return String(value ?? '')
  // Lingui computes with the number to select a plural, and concatenates it to show it.
  return { [Symbol.toPrimitive]: (hint: string) => (hint === 'default' ? formatNumber(value) : value) }
}

function mapValues(values: Values | undefined, convert: (value: unknown) => unknown): Values {
  return Object.fromEntries(Object.entries(values ?? {}).map(([name, value]) => [name, convert(value)]))
}
