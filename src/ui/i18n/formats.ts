// Formats numbers, lists and words in the language of the page.

import { language } from './language.ts'

/** Formats a number that stands alone, such as `12,345`. `t` and `plural` format their numbers themselves. */
export function formatNumber(value: number): string {
  // Most numbers on the page are small counts, for which Intl would only cost time.
  return Number.isInteger(value) && Math.abs(value) < 1000 ? String(value) : value.toLocaleString(language)
}

/** Joins items as in `a, b, and c`, or as in `a, b, or c`. */
export function formatList(items: readonly string[], type: 'conjunction' | 'disjunction' = 'conjunction'): string {
  return new Intl.ListFormat(language, { type }).format(items)
}

/** Begins a text with a capital letter. It is for Tocsin's own words, because users' names must not change. */
export function capitalized(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1)
}
