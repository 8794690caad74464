// Two servers get the same random configurations, alerts and overrides, but only one gets those of the silencer `dba`.
// Each alert outside dba's bounds must reach the same receivers on both. The test does not use Tocsin's proof.
// @module-tag bulk

import { expect, test } from 'vitest'
import type { WireRotas } from '../../../src/features/rotas/schema.ts'
import { hour, minute } from '../../../src/model/time/instant.ts'
import { dailyRota, member, type TeamServer, teamServer } from '../../support/identity/team-server.ts'
import { type Random, randomNumbers, shuffled } from '../../support/random.ts'

type Labels = Readonly<Record<string, string>>
type RotaState = NonNullable<WireRotas['rotas']>[number]

const people = ['a', 'b', 'c', 'd', 'e', 'f']
const rotas = ['r0', 'r1', 'r2', 'r3']
const teams = ['db', 'db-eu', 'web', '']
const matchers = ['team="db"', 'team="db"', 'team="web"', 'team=~"db.*"', 'team=~"db|web"', 'team!="web"', 'env="prod"']
const kindsOfBounds: readonly (readonly [bindings: string[][], isWithin: (labels: Labels) => boolean])[] = [
  [[['team="db"']], ({ team }) => team === 'db'],
  [[['team=~"db.*"']], ({ team = '' }) => team.startsWith('db')],
  [[['team!="web"']], ({ team }) => team !== 'web'],
  [
    [['team="db"'], ['team="db-eu"', 'env="prod"']],
    ({ team, env }) => team === 'db' || (team === 'db-eu' && env === 'prod'),
  ],
]

function pick<T>(items: readonly T[], random: Random): T {
  return items[random(items.length)] as T
}

function randomRoute(random: Random, depth: number): object {
  const receiver = () => pick([...rotas, 'pager', 'pager', pick(people, random)], random)
  return {
    matchers: [pick(matchers, random)],
    continue: random(3) === 0,
    ...(random(5) > 0 && { receiver: receiver() }),
    ...(random(4) === 0 && { escalate: [{ after: '1m', receiver: receiver() }] }),
    routes: Array.from({ length: depth === 0 ? random(2) : 0 }, () => randomRoute(random, 1)),
  }
}

function randomRotas(random: Random): readonly object[] {
  const own = rotas.slice(0, 3).map((name) => dailyRota(name, shuffled(people, random).slice(0, 2 + random(2))))
  return [...own, { name: 'r3', rota: { next_in: 'r0' } }]
}

function randomConfig(random: Random, ownRotas: readonly object[]): object {
  // Few rotas would be within any bounds if all members had fallbacks.
  const withFallback = random(4) > 0 ? [pick(people, random), 'pager'] : []
  const fallback = (name: string) =>
    member(name, withFallback.includes(name) ? { fallback: pick(rotas, random), fallback_after: '10s' } : {})
  const routes = Array.from({ length: 2 + random(3) }, () => randomRoute(random, 0))
  // Otherwise, few rotas would be within any bounds.
  routes.unshift({ matchers: ['team="db"'], receiver: pick(rotas, random), continue: random(2) === 0 })
  return {
    route: { receiver: 'chat', group_by: ['...'], group_wait: '1s', routes },
    receivers: [...ownRotas, member('chat'), ...['pager', ...people].map(fallback)],
  }
}

/** Returns how often dba has changed who gets an alert within the bounds. */
async function play(seed: number): Promise<number> {
  const random = randomNumbers(seed)
  const [dba, isWithin] = pick(kindsOfBounds, random)
  const failing = ['pager', ...people.filter(() => random(4) > 0)]
  let ownRotas = randomRotas(random)
  const first = randomConfig(random, ownRotas)
  await using real = await teamServer(first, { dba, webdev: [['team="web"']] }, failing)
  await using twin = await teamServer(first, { webdev: [['team="web"']] }, failing)
  const both = <T>(act: (server: TeamServer) => Promise<T>) => Promise.all([act(real), act(twin)])
  /** The twin's id for each override that both have. */
  const ids = new Map<string, string>()
  let effects = 0

  async function add(user: string, now: number): Promise<void> {
    const start = now + (random(4) === 0 ? random(3) : 0)
    // Most covers are of someone who is on call, by a colleague, because others are refused or change little.
    const { onCall, members } = pick<RotaState>((await real.send(user, 'GET', 'operation')).json().rotas, random)
    const pair = [random(4) > 0 ? onCall : pick(people, random), pick(random(4) > 0 ? members : people, random)]
    const cover = `${pair.join(' ')} ${start} ${start + 1 + random(6)}`
    if (user === 'dba') return void (await real.add(user, cover))
    const responses = await both((server) => server.add(user, cover))
    const [own, other] = responses.map((each) => (each.statusCode === 200 && !each.json().kept ? each.json().id : ''))
    // With dba's overrides, it may form a circle or be in force already on only one of the servers.
    if (own && other) ids.set(own, other)
    else await Promise.all([real.remove('root', own), twin.remove('root', other)])
  }

  async function compare(round: number): Promise<void> {
    const endsAt = new Date(real.clock.now() + 5 * minute)
    const alerts = teams.flatMap((team) =>
      ['prod', 'test'].map((env) => ({ labels: { round: `${round}`, env, ...(team && { team }) }, endsAt })),
    )
    await both((server) =>
      server.send(
        'root',
        'POST',
        '/api/v2/alerts',
        alerts.filter((_, index) => (index + round + seed) % 5 > 0),
      ),
    )
    await both((server) => server.clock.advance(hour))
    const got = ({ sent }: TeamServer, within: boolean): string[] => {
      const own = sent.filter(({ labels }) => labels.round === `${round}` && isWithin(labels) === within)
      return [...new Set(own.map(({ labels, to }) => `${labels.team}/${labels.env}: ${to}`))].sort()
    }
    expect(got(real, false), `seed ${seed}, round ${round}`).toEqual(got(twin, false))
    if (got(real, true).join() !== got(twin, true).join()) effects++
  }

  for (let round = 0; round < 8; round++) {
    if (random(3) === 0) {
      if (random(4) === 0) ownRotas = randomRotas(random)
      const next = randomConfig(random, ownRotas)
      const isRestart = random(4) === 0
      await both((server) => (isRestart ? server.restart(next) : server.reload(next)))
    }
    for (const user of ['root', 'webdev', 'dba', 'dba', 'root', 'dba', 'dba']) await add(user, round)
    const { id = '' } = pick(await real.list(), random) ?? {}
    const isRemoved = (await real.remove('dba', id)).statusCode === 200
    await compare(round)
    // Only now, so that the comparison shows the effect of the removal. A later reload may widen that override's reach.
    if (isRemoved) await twin.remove('root', ids.get(id) ?? '')
  }
  return effects
}

test.each([0, 1, 2, 3])('a silencer never changes who gets an alert outside its bounds: batch %i', async (batch) => {
  let effects = 0
  for (let seed = 15 * batch; seed < 15 * (batch + 1); seed++) effects += await play(seed)
  expect(effects).toBeGreaterThan(10)
})
