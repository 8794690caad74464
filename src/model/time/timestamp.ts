// Parses and formats the timestamps of the API.

import type { Instant, Timestamp } from './instant.ts'

const date = /(\d{4}-\d\d-\d\d)/.source
const time = /(\d\d?:\d\d:\d\d)(?:[.,](\d+))?/.source
const zone = /(Z|[+-]\d\d:\d\d)/.source

const letterT = 0x54
const letterZ = 0x5a
const dash = 0x2d
const colon = 0x3a
const dot = 0x2e
const zero = 0x30
const nine = 0x39

/** The layouts that go-openapi's strfmt.DateTime accepts. */
const layouts: readonly RegExp[] = [
  new RegExp(`^${date}T${time}${zone}?$`),
  new RegExp(`^${date} ${time}$`),
  new RegExp(`^${date}T(\\d\\d?:\\d\\d)Z?$`),
  new RegExp(`^${date}$`),
]

/**
 * Parses a time like go-openapi's strfmt.DateTime. The text is an RFC 3339 time with any number of fraction digits. The
 * seconds, the whole time of day and the zone may be missing. A time without a zone is in UTC, and may have a blank in
 * place of the T. The empty string is 1970-01-01. Returns undefined for any other text.
 */
export function parseTimestamp(text: string): Timestamp | undefined {
  if (text === '') return { at: 0, text: '1970-01-01T00:00:00Z' }
  const common = parseCommonFormat(text)
  if (common !== undefined) return { at: common, text }
  for (const layout of layouts) {
    const parts = layout.exec(text)
    if (parts === null) continue
    const [, day = '', clock = '00:00', fraction = '', offset = 'Z'] = parts
    return timestampFrom({ day, clock, fraction: fraction.slice(0, 9), offset })
  }
  return undefined
}

/**
 * A fast path for times in UTC as Go prints them. Most clients send this format, and stored times have it, too. At the
 * start, Tocsin parses tens of thousands of stored times. Returns undefined for any other format, and for the days 29
 * to 31, which some months do not have. The caller then parses the text in the slower way.
 */
function parseCommonFormat(text: string): Instant | undefined {
  const zoneAt = text.length - 1
  if (text.charCodeAt(zoneAt) !== letterZ || text.charCodeAt(10) !== letterT) return undefined
  if (text.charCodeAt(4) !== dash || text.charCodeAt(7) !== dash) return undefined
  if (text.charCodeAt(13) !== colon || text.charCodeAt(16) !== colon) return undefined
  // Characters that are not digits result in NaN, which fails all range checks below.
  const year = twoDigits(text, 0) * 100 + twoDigits(text, 2)
  const month = twoDigits(text, 5)
  const day = twoDigits(text, 8)
  const hour = twoDigits(text, 11)
  const minute = twoDigits(text, 14)
  const second = twoDigits(text, 17)
  if (!(year >= 100 && month >= 1 && month <= 12 && day >= 1 && day <= 28)) return undefined
  if (!(hour < 24 && minute < 60 && second < 60)) return undefined
  const whole = Date.UTC(year, month - 1, day, hour, minute, second)
  if (zoneAt === 19) return whole
  return isCommonFraction(text, zoneAt) ? whole + Number(text.slice(19, zoneAt)) * 1000 : undefined
}

/** True for a dot and up to nine digits without a trailing zero. */
function isCommonFraction(text: string, end: number): boolean {
  if (text.charCodeAt(19) !== dot || end < 21 || end > 29 || text.charCodeAt(end - 1) === zero) return false
  for (let at = 20; at < end; at++) if (!isDigit(text.charCodeAt(at))) return false
  return true
}

/** Parses two digits. Returns NaN if one of the characters is not a digit. */
function twoDigits(text: string, at: number): number {
  const tens = text.charCodeAt(at)
  const ones = text.charCodeAt(at + 1)
  return isDigit(tens) && isDigit(ones) ? (tens - zero) * 10 + ones - zero : Number.NaN
}

function isDigit(code: number): boolean {
  return code >= zero && code <= nine
}

function timestampFrom(parts: {
  readonly day: string
  readonly clock: string
  readonly fraction: string
  readonly offset: string
}): Timestamp | undefined {
  const { day, clock, fraction, offset } = parts
  const [hour = '', minute = '', second = '00'] = clock.split(':')
  const local = `${day}T${hour.padStart(2, '0')}:${minute}:${second}`
  const whole = Date.parse(`${local}Z`)
  // Date.parse accepts 24:00, and turns 30 February into a day in March.
  if (Number.isNaN(whole) || hour === '24' || new Date(whole).getUTCDate() !== Number(day.slice(8))) return undefined
  const minutes = minutesOf(offset)
  if (minutes === undefined) return undefined
  const at = whole + (fraction === '' ? 0 : Number(`0.${fraction}`) * 1000) - minutes * 60_000
  return { at, text: local + fractionText(fraction) + zoneText(minutes) }
}

/**
 * Returns the timestamp of a computed instant, in UTC. The text is rounded to microseconds, because a floating point
 * number cannot represent current times more precisely than that.
 */
export function timestampOf(at: Instant): Timestamp {
  const microseconds = Math.round((at - Math.floor(at)) * 1000)
  const milliseconds = Math.floor(at) + Math.floor(microseconds / 1000)
  const date = new Date(milliseconds)
  const fraction = `${digits(date.getUTCMilliseconds(), 3)}${digits(microseconds % 1000, 3)}`
  const day = `${digits(date.getUTCFullYear(), 4)}-${digits(date.getUTCMonth() + 1, 2)}-${digits(date.getUTCDate(), 2)}`
  const time = `${digits(date.getUTCHours(), 2)}:${digits(date.getUTCMinutes(), 2)}:${digits(date.getUTCSeconds(), 2)}`
  return { at, text: `${day}T${time}${fractionText(fraction)}Z` }
}

/** Like `timestampOf`, but in the time zone of this machine, as Go's time.Now. */
export function localTimestampOf(at: Instant): Timestamp {
  const minutes = -Math.round(new Date(at).getTimezoneOffset())
  if (minutes === 0) return timestampOf(at)
  return { at, text: timestampOf(at + minutes * 60_000).text.slice(0, -1) + zoneText(minutes), isLocal: true }
}

/**
 * Formats a timestamp for the API: with exactly three fraction digits, truncated, and with the same zone offset as in
 * `timestamp.text`.
 */
export function formatMillis(timestamp: Timestamp): string {
  const { text } = timestamp
  // Fast path: the text already has this format.
  if (text.length === 24 && text[19] === '.' && text[23] === 'Z') return text
  const zoneAt = text.endsWith('Z') ? text.length - 1 : text.length - 6
  const dot = text.indexOf('.')
  if (dot < 0) return `${text.slice(0, zoneAt)}.000${text.slice(zoneAt)}`
  return `${text.slice(0, dot + 1)}${text
    .slice(dot + 1, zoneAt)
    .slice(0, 3)
    .padEnd(3, '0')}${text.slice(zoneAt)}`
}

/** Returns a zone offset in minutes. Undefined if it is out of range. Go accepts offsets up to 24:60. */
function minutesOf(offset: string): number | undefined {
  if (offset === 'Z') return 0
  const hours = Number(offset.slice(1, 3))
  const minutes = Number(offset.slice(4))
  if (hours > 24 || minutes > 60) return undefined
  return (hours * 60 + minutes) * (offset.startsWith('-') ? -1 : 1)
}

function zoneText(minutes: number): string {
  if (minutes === 0) return 'Z'
  const size = Math.abs(minutes)
  return `${minutes < 0 ? '-' : '+'}${digits(Math.floor(size / 60), 2)}:${digits(size % 60, 2)}`
}

function fractionText(fraction: string): string {
  const trimmed = fraction.replace(/0+$/, '')
  return trimmed === '' ? '' : `.${trimmed}`
}

function digits(value: number, count: number): string {
  return value < 0 ? `-${digits(-value, count)}` : String(value).padStart(count, '0')
}

/**
 * Whether `one` is later than `other`. If both have the same Instant, their texts decide, because a text can have more
 * decimal places than an Instant.
 */
export function isLater(one: Timestamp, other: Timestamp): boolean {
  return one.at > other.at || (one.at === other.at && one.text > other.text)
}
