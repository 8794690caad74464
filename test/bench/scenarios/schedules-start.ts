// The start with many schedules, after a downtime in which all their silences have ended. Only Tocsin has schedules.

import { join } from 'node:path'
import { expandRecurrence } from '../../../src/features/schedules/recurrence/expand-recurrence.ts'
import { hour, type Instant } from '../../../src/model/time/instant.ts'
import { Connection } from '../load/connection.ts'
import { postRequest } from '../load/request.ts'
import { expectCount, type Scenario } from '../scenario.ts'
import { monotonic } from '../stage/monotonic.ts'
import type { Server } from '../stage/server.ts'

const sizes = { full: 1000, short: 12 }
const hoursDown = 13
const hoursActive = 2
const zones = ['Europe/Berlin', 'America/New_York', 'Asia/Kolkata']

const configuration = `
route: { receiver: none }
receivers: [{ name: none }]
`

export const schedulesStart: Scenario = {
  name: 'schedules-start',
  title: `The start with four-hourly schedules in named zones, after ${hoursDown} hours of downtime`,
  maxRounds: 3,
  measures: (form) => [
    {
      key: 'ready',
      title: `until ready, with ${sizes[form].toLocaleString('en')} schedules`,
      unit: 'ms',
      better: 'less',
      cpu: {},
    },
  ],
  async round(stage) {
    if (stage.kind !== 'tocsin') return { figures: {}, faults: [] }
    const rules = Array.from({ length: sizes[stage.form] }, (_, index) => ruleOf(index))
    const first = await stage.start({ configuration }, 'data')
    const saved = await save(first, rules)
    await first.stop()

    const preload = join(import.meta.dirname, '../stage/processes/skipping-clock.ts')
    const program = ['env', `NODE_OPTIONS=--import=${preload}`, `HOURS_SKIPPED=${hoursDown}`, ...stage.program]
    const startedAt = Date.now() + hoursDown * hour
    const begun = monotonic()
    const server = await stage.start({ configuration, program }, 'data')
    const ready = { value: monotonic() - begun, cpu: server.cpu() }

    const active = await activeComments(server)
    const listedAt = Date.now() + hoursDown * hour
    const missing = rules.filter((rule, index) => applies(rule, startedAt, listedAt) && !active.has(`${index}`))
    const faults = [
      expectCount('schedules', saved, rules.length),
      expectCount('active windows without a silence', missing.length, 0),
    ]
    return { figures: { ready }, faults: faults.filter((fault) => fault !== undefined) }
  },
}

type Rule = ReturnType<typeof ruleOf>

function ruleOf(index: number) {
  const minute = index % 60
  const firstHour = index % 4
  const timeZone = zones[index % zones.length] ?? 'UTC'
  return index % 5 === 0
    ? { timeZone, rrule: `FREQ=HOURLY;INTERVAL=4;BYMINUTE=${minute}`, start: `2026-01-01T0${firstHour}:00` }
    : { timeZone, cron: `${minute} ${firstHour}-23/4 * * *` }
}

/** Returns how many schedules the server has accepted. Each has its index as its comment. */
async function save({ port }: Server, rules: readonly Rule[]): Promise<number> {
  using connection = await Connection.open(port)
  let saved = 0
  for (const [index, rule] of rules.entries()) {
    const matchers = [{ name: 'service', value: `service-${index}` }]
    const body = { ...rule, matchers, duration: `${hoursActive}h`, createdBy: 'ops', comment: `${index}` }
    const { status } = await connection.request(postRequest('/api/tocsin/v1/schedules', JSON.stringify(body)))
    if (status === 200) saved++
  }
  return saved
}

async function activeComments(server: Server): Promise<ReadonlySet<string>> {
  const silences: readonly { comment: string; status: { state: string } }[] = JSON.parse(
    String(await server.read('/api/v2/silences')),
  )
  return new Set(silences.filter(({ status }) => status.state === 'active').map(({ comment }) => comment))
}

/** Whether a window lasts from `from` until after `to`. */
function applies(rule: Rule, from: Instant, to: Instant): boolean {
  const recurrence = { ...rule, duration: hoursActive * hour, exceptions: [] }
  const expansion = expandRecurrence({ recurrence, now: to, horizon: from })
  return 'starts' in expansion && expansion.starts.length > 0
}
