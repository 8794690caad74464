// Counters, gauges, summaries and histograms. An update costs one lookup by the label values. Samples are only created
// at a scrape.
//
// prom-client is not used here, because loading it would slow down every start. Only the first scrape loads it, for
// the metrics of the process.

import type { Labels, Metric, Sample } from './exposition.ts'

interface About {
  readonly name: string
  readonly help: string
}

interface AboutLabelled extends About {
  /** The names of the labels. Updates pass the label values in the same order. */
  readonly labels?: readonly string[]
  /**
   * The label values of each series that exists from the start. By default, a metric with labels has no series at the
   * start.
   */
  readonly initial?: readonly (readonly string[])[]
}

/** A metric whose value only goes up. */
export class Counter implements Metric {
  readonly type = 'counter'
  readonly name: string
  readonly help: string
  readonly labels: readonly string[]
  readonly #series: SeriesByLabels<{ value: number }>

  constructor({ name, help, labels = [], initial }: AboutLabelled) {
    this.name = name
    this.help = help
    this.labels = labels
    this.#series = new SeriesByLabels({ labels, initial, create: () => ({ value: 0 }) })
  }

  /**
   * Adds `amount` to the series with these label values. Creates the series if it does not exist, even if `amount` is
   * 0.
   */
  add(amount: number, ...labelValues: readonly string[]): void {
    this.#series.get(labelValues).value += amount
  }

  clear(): void {
    this.#series.clear()
  }

  *samples(): Generator<Sample> {
    for (const { labels, data } of this.#series.all()) yield { labels, value: data.value }
  }
}

/**
 * The result of reading a gauge: a number if the gauge has only one series without labels, or else a sample for each
 * series.
 */
type Reading = number | Iterable<Sample>

/** Creates a metric whose value can go up and down. At each scrape, `read` returns the current value. */
export function gauge(about: About & { readonly read: () => Reading | Promise<Reading> }): Metric {
  return readMetric('gauge', about)
}

/** Creates a counter whose values are counted elsewhere. At each scrape, `read` returns them. */
export function readCounter(about: About & { readonly read: () => Reading }): Metric {
  return readMetric('counter', about)
}

/** Creates a counter that is always 0. It replaces a counter of Alertmanager whose events cannot happen here. */
export function zeroCounter({ label, values = [], ...about }: About & ZeroLabels): Metric {
  const samples: readonly Sample[] =
    label === undefined ? [{ value: 0 }] : values.map((value) => ({ labels: { [label]: value }, value: 0 }))
  return readMetric('counter', { ...about, read: () => samples })
}

interface ZeroLabels {
  readonly label?: string
  readonly values?: readonly string[]
}

function readMetric(
  type: Metric['type'],
  { name, help, read }: About & { readonly read: () => Reading | Promise<Reading> },
): Metric {
  const samples = async (): Promise<Iterable<Sample>> => {
    const reading = await read()
    return typeof reading === 'number' ? [{ value: reading }] : reading
  }
  return { name, help, type, samples }
}

/** A summary without quantiles. It only has the sum and the number of the observations. */
export class Summary implements Metric {
  readonly type = 'summary'
  readonly name: string
  readonly help: string
  #sum = 0
  #count = 0

  constructor({ name, help }: About) {
    this.name = name
    this.help = help
  }

  /** @param total the sum of `count` observations */
  observe(total: number, count = 1): void {
    this.#sum += total
    this.#count += count
  }

  samples(): readonly Sample[] {
    return [
      { suffix: '_sum', value: this.#sum },
      { suffix: '_count', value: this.#count },
    ]
  }
}

/** Prometheus' default buckets, for durations in seconds. */
export const defaultBuckets = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10] as const

interface HistogramData {
  /** The number of values in each bucket, without those of lower buckets. The last bucket has no upper bound. */
  readonly counts: number[]
  sum: number
}

/** A metric that counts observed values by size, in buckets. */
export class Histogram implements Metric {
  readonly type = 'histogram'
  readonly name: string
  readonly help: string
  readonly labels: readonly string[]
  readonly #buckets: readonly number[]
  readonly #series: SeriesByLabels<HistogramData>

  /** @param about `buckets` has the upper bound of each bucket, in ascending order */
  constructor({ name, help, buckets, labels = [], initial }: AboutLabelled & { readonly buckets: readonly number[] }) {
    this.name = name
    this.help = help
    this.labels = labels
    this.#buckets = buckets
    const create = (): HistogramData => ({ counts: new Array(buckets.length + 1).fill(0), sum: 0 })
    this.#series = new SeriesByLabels({ labels, initial, create })
  }

  observe(value: number, ...labelValues: readonly string[]): void {
    const data = this.#series.get(labelValues)
    let bucket = 0
    while (value > (this.#buckets[bucket] ?? Number.POSITIVE_INFINITY)) bucket++
    data.counts[bucket] = (data.counts[bucket] ?? 0) + 1
    data.sum += value
  }

  /** Creates the series with these label values if it does not exist, without observing a value. */
  show(...labelValues: readonly string[]): void {
    this.#series.get(labelValues)
  }

  clear(): void {
    this.#series.clear()
  }

  *samples(): Generator<Sample> {
    for (const { labels, data } of this.#series.all()) {
      let count = 0
      for (const [bucket, counted] of data.counts.entries()) {
        count += counted
        yield { suffix: '_bucket', labels: { le: `${this.#buckets[bucket] ?? '+Inf'}`, ...labels }, value: count }
      }
      yield { suffix: '_sum', labels, value: data.sum }
      yield { suffix: '_count', labels, value: count }
    }
  }
}

interface SeriesOptions<T> {
  readonly labels: readonly string[]
  readonly initial: readonly (readonly string[])[] | undefined
  readonly create: () => T
}

/** The data of each series, by its label values. */
class SeriesByLabels<T> {
  readonly #names: readonly string[]
  readonly #create: () => T
  readonly #series = new Map<string, { readonly labels: Labels; readonly data: T }>()

  constructor({ labels, initial = labels.length === 0 ? [[]] : [], create }: SeriesOptions<T>) {
    this.#names = labels
    this.#create = create
    for (const values of initial) this.get(values)
  }

  /** Returns the data of the series with these label values. Creates the series if it does not exist. */
  get(values: readonly string[]): T {
    const key = values.join('\0')
    const known = this.#series.get(key)
    if (known !== undefined) return known.data
    const data = this.#create()
    const labels = Object.fromEntries(this.#names.map((name, i) => [name, values[i] ?? '']))
    this.#series.set(key, { labels, data })
    return data
  }

  clear(): void {
    this.#series.clear()
  }

  all(): Iterable<{ readonly labels: Labels; readonly data: T }> {
    return this.#series.values()
  }
}
