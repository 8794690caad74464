// The texts and queries of the history's full-text indexes.

import type Database from 'better-sqlite3'
import { quoteMeta } from '../../formats/go/text/quote-meta.ts'
import type { Matcher } from '../../model/matchers/matcher.ts'

/** A matcher with more values is not looked up in the index. */
const maxValues = 100

/** Limits of the search inside words, which has no index. */
const maxScannedAlerts = 20_000
const maxInnerWords = 5
const minInnerLength = 3

/**
 * Returns a query that finds all alerts that the matchers accept, and perhaps others. Returns undefined if there is no
 * such query. The index contains the name of each label directly before its value, so the query searches for both as
 * one phrase.
 */
export function labelQuery(matchers: readonly Matcher[]): string | undefined {
  const conditions = matchers.flatMap(({ name, onlyValues: values = [] }) =>
    values.length > 0 && values.length <= maxValues && [name, ...values].every(hasWords)
      ? `(${values.map((value) => quoted(`${name} ${value}`)).join(' OR ')})`
      : [],
  )
  return conditions.join(' AND ') || undefined
}

/**
 * Returns a full-text query that requires all words of a text. Returns undefined if the text has no words.
 * @param longerWords returns the words that may stand for a word, as `findLongerWords` does
 */
export function wordQuery(text = '', longerWords?: (word: string) => Iterable<string>): string | undefined {
  const words = text.split(/[\s*]+/).filter(hasWords)
  const choices = words.map((word, index) => [word, ...((index < maxInnerWords && longerWords?.(word)) || [])])
  return choices.map((each) => `(${each.map((word) => `${quoted(word)} *`).join(' OR ')})`).join(' AND ') || undefined
}

/**
 * The index finds only the beginnings of words. So this returns the words in the labels of the newest alerts that end
 * in a given one: `postgresqldeadlocks` for `deadlocks`.
 */
export function findLongerWords(database: Database.Database, word: string): ReadonlySet<string> {
  const found = new Set<string>()
  if (word.length < minInnerLength) return found
  const pattern = new RegExp(`(?<![\\p{L}\\p{N}])[\\p{L}\\p{N}]{1,100}?${quoteMeta(word)}`, 'giu')
  const sql = `SELECT labels FROM (SELECT labels FROM alerts ORDER BY id DESC LIMIT ${maxScannedAlerts}) WHERE labels LIKE ?`
  for (const labels of database
    .prepare<[string], string>(sql)
    .pluck()
    .iterate(`%${word.slice(0, 100)}%`)) {
    for (const longer of labels.match(pattern) ?? [])
      if (found.add(longer.toLowerCase()).size >= maxValues) return found
  }
  return found
}

/** Whether SQLite's tokenizer finds a word in a text. Only letters and digits are parts of words. */
function hasWords(text: string): boolean {
  return /[\p{L}\p{N}]/u.test(text)
}

/**
 * Returns a text in which SQLite finds the words. Chinese and Japanese have no spaces, so a whole sentence would be one
 * word; each of their characters becomes a word instead. NUL would end the text. Both what is indexed and what is
 * searched for need this.
 */
export function indexText(text: string): string {
  return text.replaceAll('\0', ' ').replace(/[\u3040-\u30ff\u3400-\u9fff]/g, ' $& ')
}

function quoted(text: string): string {
  return `"${indexText(text).replaceAll('"', '""')}"`
}
