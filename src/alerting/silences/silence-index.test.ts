import { describe, expect, it, vi } from 'vitest'
import { randomNumbers } from '../../../test/support/random.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { Matcher, type MatchType, matchAll } from '../../model/matchers/matcher.ts'
import type { Silence } from '../../model/silence.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import { SilenceIndex } from './silence-index.ts'

const now = Date.UTC(2026, 0, 5)

function silence(id: string, matchers: readonly Matcher[], { from = -1000, to = 1000 } = {}): Silence {
  return {
    id,
    matchers,
    startsAt: timestampOf(now + from),
    endsAt: timestampOf(now + to),
    updatedAt: timestampOf(now),
    createdBy: '',
    comment: '',
    annotations: LabelSet.empty,
  }
}

function parse(text: string): readonly Matcher[] {
  return text.split(' ').map((part) => {
    const [, name = '', type = '=', value = ''] = /^(\w+)(=~|!~|!=|=)(.*)$/.exec(part) ?? []
    return new Matcher(type as MatchType, name, value)
  })
}

function indexOf(silences: readonly Silence[]): SilenceIndex {
  return new SilenceIndex(() => silences, { now: () => now })
}

describe('SilenceIndex', () => {
  it.each([
    { at: 0, nextStart: 10, silencedUntil: 0 },
    { at: 10, nextStart: 15, silencedUntil: 40 },
    { at: 35, nextStart: 50, silencedUntil: 40 },
    { at: 50, nextStart: Number.POSITIVE_INFINITY, silencedUntil: 60 },
  ])('knows at $at when silences next start and end, and keeps its version', ({ at, ...expected }) => {
    // The last was expired before it began.
    const periods = [
      [30, 40],
      [10, 20],
      [15, 30],
      [50, 60],
      [45, 45],
    ]
    const own = periods.map(([from, to]) => silence(`${from}`, parse('a=1'), { from, to }))
    const index = indexOf([...own, silence('other', parse('a=2'), { from: 5, to: 100 })])
    const labels = LabelSet.fromRecord({ a: '1' })
    const version = index.versionAt(now)
    expect({
      nextStart: index.nextStart(labels, now + at) - now,
      silencedUntil: index.silencedUntil(labels, now + at) - now,
    }).toEqual(expected)
    expect(index.versionAt(now)).toBe(version)
  })

  it.each([
    { matchers: 'a=1', labels: { a: '1' }, found: true },
    { matchers: 'a=1', labels: { a: '2' }, found: false },
    { matchers: 'a=1', labels: {}, found: false },
    { matchers: 'a=1 b=2', labels: { a: '1', b: '2', c: '3' }, found: true },
    { matchers: 'a=1 b=2', labels: { a: '1' }, found: false },
    { matchers: 'a=1 a=2', labels: { a: '1' }, found: false },
    { matchers: 'a=1 a=1', labels: { a: '1' }, found: true },
    { matchers: 'a=1 b=', labels: { a: '1' }, found: true },
    { matchers: 'a=1 b=', labels: { a: '1', b: 'x' }, found: false },
    { matchers: 'a=1 b!=2', labels: { a: '1', b: '2' }, found: false },
    { matchers: 'a=1 b!~2|3', labels: { a: '1', b: '4' }, found: true },
    { matchers: 'a=~1|2', labels: { a: '2' }, found: true },
    { matchers: 'a=~1|2|2', labels: { a: '2' }, found: true },
    { matchers: 'a=~1|2', labels: { a: '1|2' }, found: false },
    { matchers: 'a=~1|', labels: {}, found: true },
    { matchers: 'a=~node1\\.example:9100|node2\\.example:9100', labels: { a: 'node2.example:9100' }, found: true },
    { matchers: 'a=~node1\\.example', labels: { a: 'node1-example' }, found: false },
    { matchers: 'a=~node1.example', labels: { a: 'node1-example' }, found: true },
    { matchers: 'a=~\\d|\\w', labels: { a: '7' }, found: true },
    { matchers: 'a=~.*', labels: {}, found: true },
    { matchers: 'a!=1', labels: {}, found: true },
    { matchers: 'a!=1', labels: { a: '1' }, found: false },
  ] as { matchers: string; labels: Record<string, string>; found: boolean }[])(
    '$matchers on $labels: $found',
    ({ matchers, labels, found }) => {
      const index = indexOf([silence('x', parse(matchers))])
      expect(index.silencedBy(LabelSet.fromRecord(labels), now)).toEqual(found ? ['x'] : [])
    },
  )

  it('finds the same silences as a search through all of them, in the order of their creation', () => {
    const random = randomNumbers(7)
    const forms = ['a=1', 'a=2', 'b=1', 'b=2', 'a=~1|2', 'b=~2|3', 'a!=1', 'b=~.+', 'c=', 'c!~x']
    const silences = Array.from({ length: 300 }, (_, number) => {
      const matchers = Array.from({ length: 1 + random(3) }, () => forms[random(forms.length)] as string)
      return silence(`${number}`, parse(matchers.join(' ')), { from: random(10) - 5, to: 5 + random(10) })
    })
    const index = indexOf([])
    for (const each of silences) index.set(each)
    for (let at = now; at < now + 20; at++) {
      for (const a of ['', '1', '2', '3']) {
        for (const b of ['', '1', '2', '3']) {
          const labels = LabelSet.fromRecord({ a, b, c: a })
          const wanted = silences.filter(
            ({ startsAt, endsAt, matchers }) => startsAt.at <= at && at < endsAt.at && matchAll(matchers, labels),
          )
          expect(index.silencedBy(labels, at)).toEqual(wanted.map(({ id }) => id))
        }
      }
    }
  })

  it('answers for any later time, however the clock moves and whatever was asked before', () => {
    const random = randomNumbers(8)
    const silences = Array.from({ length: 50 }, (_, number) => {
      const from = random(3_600_000)
      return silence(`${number}`, parse('a=1'), { from, to: from + random(600_000) })
    })
    let present = now
    const index = new SilenceIndex(() => silences, { now: () => present })
    const labels = LabelSet.fromRecord({ a: '1' })
    const byVersion = new Map<number, readonly string[]>()
    for (let round = 0; round < 2000; round++) {
      present += random(100) === 0 ? -random(600_000) : random(10_000)
      const at = present + random([1, 60_000, 3_600_000][random(3)] as number)
      const wanted = silences.filter(({ startsAt, endsAt }) => startsAt.at <= at && at < endsAt.at).map(({ id }) => id)
      expect(index.silencedBy(labels, at)).toEqual(wanted)
      const version = index.versionAt(at)
      expect(byVersion.get(version) ?? wanted).toEqual(wanted)
      byVersion.set(version, wanted)
    }
  })

  it('follows edits and deletions', () => {
    const index = indexOf([silence('x', parse('a=1')), silence('y', parse('a=1'))])
    const labels = LabelSet.fromRecord({ a: '1' })
    index.set(silence('x', parse('a=2')))
    expect(index.silencedBy(labels, now)).toEqual(['y'])
    index.set(silence('x', parse('a=1')))
    expect(index.silencedBy(labels, now)).toEqual(['x', 'y'])
    index.delete('x')
    index.delete('unknown')
    expect(index.silencedBy(labels, now)).toEqual(['y'])
  })

  it.each([1, 2, 3])('remembers the right answers through any changes and times, seed %i', (seed) => {
    const random = randomNumbers(seed)
    const all = new Map<string, Silence>()
    let time = 0
    const index = new SilenceIndex(() => all.values(), { now: () => now + time })
    const alerts: LabelSet[] = []
    const matcher = () => `${'ab'[random(2)]}${['=', '!=', '=~[12]|', '!~[12]|'][random(4)]}${random(4)}`
    for (let step = 0; step < 2000; step++) {
      const id = `${random(30)}`
      if (random(5) === 0 && all.delete(id)) index.delete(id)
      else if (random(2) === 0) {
        const changed = silence(id, parse(`${matcher()} ${matcher()}`), {
          from: time + random(50_000),
          to: time + random(400_000),
        })
        index.set(changed)
        all.set(id, changed)
      }
      time += random(200) === 0 ? -200_000 : random(5000)
      const slot = random(100)
      const labels = alerts[slot] ?? LabelSet.fromRecord({ a: `${random(4)}`, b: `${random(4)}` })
      alerts[slot] = labels
      for (const at of [now + time, now + time + random(500_000)]) {
        const expected = [...all.values()].filter(
          (each) => each.startsAt.at <= at && at < each.endsAt.at && matchAll(each.matchers, labels),
        )
        expect(index.silencedBy(labels, at)).toEqual(expected.map((each) => each.id))
      }
    }
  })

  it('matches an alert only against the silences that are new to it', () => {
    const index = indexOf(Array.from({ length: 50 }, (_, n) => silence(`${n}`, parse(`a=~[xy]${n}`))))
    const labels = LabelSet.fromRecord({ a: 'x7' })
    index.silencedBy(labels, now)
    index.set(silence('new', parse('a!=z')))
    index.delete('7')
    using matched = vi.spyOn(Matcher.prototype, 'matches')
    expect([index.silencedBy(labels, now), index.silencedBy(labels, now)]).toEqual([['new'], ['new']])
    expect(matched).toHaveBeenCalledOnce()
  })

  it('evaluates only silences that could match', () => {
    class CountedMatcher extends Matcher {
      static evaluated = 0
      override matchesLabels(labels: LabelSet): boolean {
        CountedMatcher.evaluated++
        return super.matchesLabels(labels)
      }
    }
    const silences = Array.from({ length: 1000 }, (_, number) =>
      silence(`${number}`, [new CountedMatcher('=', 'job', 'node'), new CountedMatcher('=', 'instance', `${number}`)]),
    )
    const index = indexOf(silences)
    expect(index.silencedBy(LabelSet.fromRecord({ job: 'node', instance: '7' }), now)).toEqual(['7'])
    // These are the two matchers of silence 7, and the two of the first silence. The index finds the first silence by
    // its job, because no other silence had this job when it was added.
    expect(CountedMatcher.evaluated).toBeLessThanOrEqual(4)
  })

  it.each([
    { alternatives: ['b=2', 'c=3'], receivers: [], labels: { b: '2', c: '3' }, receiver: {}, found: true },
    { alternatives: ['b=2'], receivers: [], labels: { c: '3' }, receiver: {}, found: false },
    {
      alternatives: [],
      receivers: ['team=db', 'team=web'],
      labels: { a: '1' },
      receiver: { team: 'web' },
      found: true,
    },
    { alternatives: [], receivers: ['team=db'], labels: { a: '1' }, receiver: { team: 'web' }, found: false },
    { alternatives: [], receivers: ['team=db'], labels: { a: '1' }, receiver: undefined, found: false },
  ] as {
    alternatives: string[]
    receivers: string[]
    labels: Record<string, string>
    receiver?: Record<string, string>
    found: boolean
  }[])(
    'a silence for a=1 or $alternatives, and for receivers with $receivers, on $labels for $receiver: $found',
    ({ alternatives, receivers, labels, receiver, found }) => {
      const extension = {
        alternatives: alternatives.map(parse),
        receivers: receivers.map(parse),
        unknown: new Uint8Array(),
      }
      const index = indexOf([{ ...silence('1', parse('a=1')), extension }])
      const silencedBy = (): readonly string[] =>
        index.silencedBy(LabelSet.fromRecord(labels), now, receiver && LabelSet.fromRecord(receiver))
      expect(silencedBy()).toEqual(found ? ['1'] : [])
      index.delete('1')
      expect(silencedBy()).toEqual([])
    },
  )

  it('answers the same, however many of the existing silences were added before', () => {
    const silences = [...'abcde'].map((id) => silence(id, parse('a=1')))
    for (const added of [0, 1, 4, 5, 6]) {
      const index = indexOf(silences)
      expect(index.load(added)).toBe(added < 6)
      index.set(silence('b', parse('a=2')))
      expect(index.silencedBy(LabelSet.fromRecord({ a: '1' }), now)).toEqual(['a', 'c', 'd', 'e'])
    }
  })
})
