// The texts and queries of the history's full-text indexes.

import { quoteMeta } from '../../formats/go/text/quote-meta.ts'
import type { Matcher } from '../../model/matchers/matcher.ts'
import type { Database } from '../../platform/storage/database.ts'

/** A matcher with more values is not looked up in the index. */
const maxValues = 100

/** Limits of the search inside words, which has no index. */
const maxScannedAlerts = 20_000
const maxInnerWords = 5
const minInnerLength = 3

/** Each way to divide the words of a search takes a query. */
const maxWays = 4

/** More words that all occur in one text are taken for a quotation of it, and are not divided, which is slow. */
const maxDividedWords = 3

/**
 * Returns a query that finds all alerts that the matchers accept, and perhaps others. Returns undefined if there is no
 * such query. The index contains the name of each label directly before its value, so the query searches for both as
 * one phrase.
 */
export function labelQuery(matchers: readonly Matcher[]): string | undefined {
  return matcherQuery(matchers, (name, value) => quoted(`${name} ${value}`))
}

/** Like `labelQuery`, for the matchers of silences. In `cluster=~"eu1|eu2"`, a value need not follow its name. */
export function silenceQuery(matchers: readonly Matcher[]): string | undefined {
  return matcherQuery(matchers, (name, value) => `(${quoted(name)} AND ${quoted(value)})`)
}

function matcherQuery(
  matchers: readonly Matcher[],
  query: (name: string, value: string) => string,
): string | undefined {
  const conditions = matchers.flatMap(({ name, onlyValues: values = [] }) =>
    values.length > 0 && values.length <= maxValues && [name, ...values].every(hasWords)
      ? `(${values.map((value) => query(name, value)).join(' OR ')})`
      : [],
  )
  return conditions.join(' AND ') || undefined
}

/** Returns a full-text query that requires all words of a text. Returns undefined if the text has no words. */
export function wordQuery(text: string): string | undefined {
  return wordsIn(text).map(prefixQuery).join(' AND ') || undefined
}

/** One way in which an entry can have all words of a search. */
export interface WordPlaces {
  /** The queries for the entry's own text. */
  readonly entry: readonly string[]
  /** The queries for the labels of one of its alerts. */
  readonly alert: readonly string[]
  /** The words that name its event, such as `inhibited`. */
  readonly event: readonly string[]
}

/**
 * Returns the ways to divide the words of a text. In `DiskFull lead`, the first word is in the labels of an alert, and
 * the second in the entry of a notification, which have separate indexes. Undefined if the text has no words.
 */
export function placeWords(
  database: Database,
  text: string,
  isEvent: (word: string) => boolean,
): readonly WordPlaces[] | undefined {
  const words = wordsIn(text)
  const terms = words.map((word, index) => {
    const choices = [word, ...(index < maxInnerWords ? findLongerWords(database, word) : [])]
    return { word, query: `(${choices.map(prefixQuery).join(' OR ')})` }
  })
  const extend = (way: WordPlaces, added: readonly string[]): readonly WordPlaces[] =>
    (['entry', 'alert'] as const).flatMap((place) => {
      const queries = [...way[place], ...added]
      const sql = `SELECT 1 FROM ${place}_text WHERE ${place}_text MATCH ? LIMIT 1`
      return database.prepare(sql).get(queries.join(' AND ')) ? [{ ...way, [place]: queries }] : []
    })
  const empty: WordPlaces = { entry: [], alert: [], event: [] }
  const allQueries = terms.map(({ query }) => query)
  const quotations = words.length > maxDividedWords ? extend(empty, allQueries) : []
  if (quotations.length > 0) return quotations
  let ways: readonly WordPlaces[] = [empty]
  for (const { word, query } of terms) {
    ways = ways
      .flatMap((way) => [
        ...extend(way, [query]),
        ...(isEvent(word.toLowerCase()) ? [{ ...way, event: [...way.event, word.toLowerCase()] }] : []),
      ])
      .sort((one, other) => strayWords(one) - strayWords(other))
      .slice(0, maxWays)
  }
  return words.length === 0 ? undefined : ways
}

/** If a sentence can be divided in too many ways, those count that keep most of its words together. */
function strayWords({ entry, alert }: WordPlaces): number {
  return Math.min(entry.length, alert.length)
}

function wordsIn(text: string): readonly string[] {
  return text.split(/[\s*]+/).filter(hasWords)
}

function prefixQuery(word: string): string {
  return `${quoted(word)} *`
}

/**
 * The index finds only the beginnings of words. So this returns the words in the labels of the newest alerts that end
 * in a given one: `postgresqldeadlocks` for `deadlocks`.
 */
function findLongerWords(database: Database, word: string): ReadonlySet<string> {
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
