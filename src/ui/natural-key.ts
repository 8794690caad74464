// Sorts names as people expect. Intl.Collator would take too long for thousands of alerts.

/** Returns a text by which `db-2` comes before `db-10`. */
export function naturalKey(text: string): string {
  return text.replace(/\d+/g, (digits) => digits.padStart(12, '0'))
}
