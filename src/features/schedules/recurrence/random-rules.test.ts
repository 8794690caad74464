// Tocsin asks the libraries for the occurrences around the current time. They must be those that the libraries list
// from the start of a rule. Rules that repeat within a day are not among them, because the library does not count those
// in local time: see expand-recurrence.test.ts. Tocsin may only add starts at which the clocks go forward.
// @module-tag bulk

import { Cron } from 'croner'
import { RRuleTemporal } from 'rrule-temporal'
import { expect, test } from 'vitest'
import { type Random, randomNumbers } from '../../../../test/support/random.ts'
import { Location } from '../../../formats/go/time/location.ts'
import { day, hour, type Instant, minute, second } from '../../../model/time/instant.ts'
import { expandRecurrence } from './expand-recurrence.ts'

const zones = ['UTC', 'Europe/Berlin', 'America/New_York', 'America/Santiago', 'Australia/Lord_Howe', 'Asia/Kathmandu']

/** Shortly before leap days, new years, and the changes of these zones. */
const dates = ['02-25', '03-08', '03-24', '03-31', '09-01', '09-29', '10-26', '11-02', '12-28']

const listed = 10

function pick(random: Random, ...choices: readonly (string | number)[]): string {
  return String(choices[random(choices.length)])
}

function randomCron(random: Random, start: string, timezone: string) {
  const cron = [
    pick(random, 0, 30, random(60), '0,30'),
    pick(random, random(4), random(24), '1-3', '*/6'),
    pick(random, '*', '*', '*', 'L', 1 + random(31), '*/2'),
    pick(random, '*', '*', '2,3', '9-11'),
    pick(random, '*', '*', 'SUN', 'MON-FRI', `${random(7)}#${1 + random(4)}`),
  ].join(' ')
  const dates = new Cron(cron, { timezone, startAt: start }).nextRuns(listed, new Date(0))
  return { rule: { cron }, starts: dates.map(Number) }
}

function randomRrule(random: Random, start: string, zone: string) {
  const rrule = [
    `FREQ=${pick(random, 'DAILY', 'DAILY;BYMONTH=2,3,10', 'WEEKLY', 'WEEKLY;BYDAY=SA,SU,TU;WKST=SU', `MONTHLY;BYMONTHDAY=${pick(random, -1, 29, 1 + random(28))}`, `MONTHLY;BYDAY=${pick(random, -1, 1, 2)}SU`, 'MONTHLY;BYDAY=MO,FR;BYSETPOS=-1', 'YEARLY;BYYEARDAY=60,-1')}`,
    pick(random, '', `;INTERVAL=${2 + random(2)}`, `;BYHOUR=${random(4)}`, `;BYHOUR=2,${3 + random(21)};BYMINUTE=30`),
    pick(random, '', '', `;COUNT=${4 + random(8)}`),
  ].join('')
  const rruleString = `DTSTART;TZID=${zone}:${start.replace(/[-:]/g, '')}\nRRULE:${rrule}`
  const times = new RRuleTemporal({ rruleString }).all((_, index) => index < listed)
  return { rule: { rrule }, starts: times.map(({ epochMilliseconds }) => epochMilliseconds) }
}

test.each([
  ['cron expressions', randomCron],
  ['RRULEs', randomRrule],
])('5,000 seeded %s', (_, generate) => {
  const wrong: object[] = []
  let compared = 0
  const iso = (at: Instant): string => new Date(at).toISOString()
  for (let seed = 0; seed < 5000; seed++) {
    const random = randomNumbers(seed)
    const timeZone = pick(random, ...zones)
    const start = `${2026 + random(3)}-${pick(random, ...dates)}T${pick(random, '04', 12, 22)}:${pick(random, '00', 30)}:00`
    const { rule, starts } = generate(random, start, timeZone)
    const duration = (1 + random(180)) * minute
    const now = (starts[random(4)] ?? 0) + Number(pick(random, -hour, 0, duration - 1, duration))
    const exceptions = starts.filter(() => random(8) === 0).map(iso)
    const recurrence = { ...rule, timeZone, start, duration, exceptions, until: iso(starts.at(-1) ?? 0) }
    const expected = [...new Set(starts)]
      .filter((at) => at + duration > now && at <= now + 3650 * day)
      .map(iso)
      .filter((at) => !exceptions.includes(at))
    const result = expandRecurrence({ recurrence, now })
    const zone = Location.parse(timeZone)
    const isAtGap = (at: Instant): boolean => zone.offsetAt(at / second) > zone.offsetAt(at / second - 1)
    const moved = 'problem' in result ? [] : (result.movedStarts ?? []).filter(isAtGap)
    const found = 'problem' in result ? [result.problem] : result.starts.filter((at) => !moved.includes(at)).map(iso)
    compared += expected.length
    if (String(found) !== String(expected)) wrong.push({ seed, recurrence, now: iso(now), found, expected })
  }
  expect(wrong.slice(0, 3), `${wrong.length} rules differ`).toEqual([])
  expect(compared).toBeGreaterThan(30_000)
})
