// Serializes alerts for API v2, with the fields in the same order as in Alertmanager.

import { goJsonLabels, goJsonString } from '../../formats/go/json.ts'
import type { Alert } from '../../model/alert.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { formatMillis } from '../../model/time/timestamp.ts'

/**
 * The maximum number of values per label whose JSON is cached. A label with more values, such as a pod's name, is not
 * cached at all.
 */
const maxCachedValues = 256

/** The maximum number of generator URLs whose JSON is cached. Clients can send any number of new ones. */
const maxCachedURLs = 1000

/** The limit for FieldCaches. Each takes hundreds of bytes, and clients can invent any number of label names. */
const maxCachedFields = 10_000

/** Label sets with more labels than this are not cached. A single one would take up much of the caches. */
const maxCachedLabels = 200

/** Size of the buffers that alerts are written to, in bytes. */
const bufferSize = 65_536

/** The cached JSON of one label or annotation. */
interface FieldCache {
  /** The name as JSON, with the punctuation before and after it. */
  readonly prefix: string
  /** Maps each value to the JSON of the name and the value. Undefined above `maxCachedValues` values. */
  values: Map<string, string> | undefined
}

/** Serializes alerts. Caches the JSON of the parts that many alerts share. */
export class AlertSerializer {
  /** The key is the list of label names, which is the same object in all alerts of a rule. */
  readonly #fields = new Map<readonly string[], readonly FieldCache[]>()
  #fieldCount = 0
  readonly #generatorURLs = new Map<string, string>()
  #buffer = Buffer.alloc(0)
  #used = 0

  /**
   * @param receivers a JSON array
   * @param status a JSON object
   */
  toJson(alert: Alert, receivers: string, status: string): string {
    const { labels, annotations, startsAt, endsAt, updatedAt, generatorURL } = alert
    return `{"annotations":${this.#object(annotations)},"endsAt":"${formatMillis(endsAt)}","fingerprint":"${labels.fingerprint}","receivers":${receivers},"startsAt":"${formatMillis(startsAt)}","status":${status},"updatedAt":"${formatMillis(updatedAt)}",${this.#generatorURL(generatorURL)}"labels":${this.#object(labels)}}`
  }

  /** Like `toJson`, but returns bytes, with a comma before the alert. */
  render(alert: Alert, receivers: string, status: string): RenderedAlert {
    const text = `,${this.toJson(alert, receivers, status)}`
    // A UTF-16 code unit takes at most three bytes in UTF-8.
    if (this.#buffer.length - this.#used < 3 * text.length) {
      this.#buffer = Buffer.allocUnsafeSlow(Math.max(bufferSize, 3 * text.length))
      this.#used = 0
    }
    const offset = this.#used
    const length = this.#buffer.write(text, offset)
    this.#used += length
    return new RenderedAlert({ alert, receivers, status, length, buffer: this.#buffer, offset })
  }

  #object(labels: LabelSet): string {
    const { names, values } = labels
    if (names.length === 0 || names.length > maxCachedLabels) return goJsonLabels(labels)
    const fields = this.#fieldsOf(names)
    let json = ''
    for (let i = 0; i < fields.length; i++) json += fieldJson(fields[i] as FieldCache, values[i] as string)
    return `${json}}`
  }

  #fieldsOf(names: readonly string[]): readonly FieldCache[] {
    const cached = this.#fields.get(names)
    if (cached !== undefined) return cached
    const fields = names.map((name, i) => ({
      prefix: `${i === 0 ? '{' : ','}${goJsonString(name)}:`,
      values: new Map(),
    }))
    if (this.#fieldCount + fields.length > maxCachedFields) {
      this.#fields.clear()
      this.#fieldCount = 0
    }
    this.#fieldCount += fields.length
    this.#fields.set(names, fields)
    return fields
  }

  #generatorURL(url: string): string {
    if (url === '') return ''
    const cached = this.#generatorURLs.get(url)
    if (cached !== undefined) return cached
    const json = `"generatorURL":${goJsonString(url)},`
    if (this.#generatorURLs.size >= maxCachedURLs) this.#generatorURLs.clear()
    this.#generatorURLs.set(url, json)
    return json
  }
}

function fieldJson(field: FieldCache, value: string): string {
  const { values, prefix } = field
  if (values === undefined) return prefix + goJsonString(value)
  const cached = values.get(value)
  if (cached !== undefined) return cached
  const json = prefix + goJsonString(value)
  if (values.size < maxCachedValues) values.set(value, json)
  else field.values = undefined
  return json
}

/** The receivers of an alert as JSON. */
export function receiversJson(names: readonly string[]): string {
  return `[${names.map((name) => `{"name":${goJsonString(name)}}`).join(',')}]`
}

/**
 * The status of an alert as JSON.
 * @param mutedBy the time intervals that mute the alert's group, serialized by `stringsJson`
 */
export function statusJson(
  { silencedBy, inhibitedBy }: { readonly silencedBy: readonly string[]; readonly inhibitedBy: readonly string[] },
  mutedBy: string,
): string {
  const state = silencedBy.length + inhibitedBy.length > 0 || mutedBy !== '[]' ? 'suppressed' : 'active'
  return `{"inhibitedBy":${stringsJson(inhibitedBy)},"mutedBy":${mutedBy},"silencedBy":${stringsJson(silencedBy)},"state":"${state}"}`
}

/** A JSON array of strings. */
export function stringsJson(texts: readonly string[]): string {
  return texts.length === 0 ? '[]' : `[${texts.map(goJsonString).join(',')}]`
}

/**
 * The JSON of one alert as bytes, with a comma before it. Only this object knows the buffer that contains the bytes, so
 * `moveTo` can replace the buffer.
 */
export class RenderedAlert {
  readonly #alert: Alert
  readonly #receivers: string
  readonly #status: string
  /** In bytes. */
  readonly length: number
  #buffer: Buffer
  #offset: number

  constructor(rendered: {
    readonly alert: Alert
    readonly receivers: string
    readonly status: string
    readonly length: number
    readonly buffer: Buffer
    readonly offset: number
  }) {
    this.#alert = rendered.alert
    this.#receivers = rendered.receivers
    this.#status = rendered.status
    this.length = rendered.length
    this.#buffer = rendered.buffer
    this.#offset = rendered.offset
  }

  /** Whether rendering with these arguments would give the same bytes. */
  isRenderedFrom(alert: Alert, receivers: string, status: string): boolean {
    return this.#alert === alert && this.#receivers === receivers && this.#status === status
  }

  /** Moves the bytes into `target`, so the previous buffer can be freed. */
  moveTo(target: Buffer, offset: number): void {
    this.#buffer.copy(target, offset, this.#offset, this.#offset + this.length)
    this.#buffer = target
    this.#offset = offset
  }
}
