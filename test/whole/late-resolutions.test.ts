// Prometheus posts to the instances of a cluster one after the other, so one of them may report a resolution that
// another has yet to receive.
// @module-tag bulk

import { expect, test } from 'vitest'
import { randomNumbers } from '../support/random.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { Member } from './member.ts'
import { Receivers } from './receivers.ts'
import type { Setup } from './scenario.ts'
import { virtualWorld } from './world.ts'

const setup: Setup = {
  groupBy: 'team',
  groupWait: 1,
  groupInterval: 1,
  repeatInterval: 3600,
  receivers: [{ name: 'chat', integrations: [{ kind: 'webhook', sendResolved: true }] }],
}
const names = Array.from({ length: 40 }, (_, index) => `Pod${index}`)

// Most seeds also pass without `justResolved`. Seeds 20 to 22 do not.
test.each([1, 2, 3, 20, 21, 22])(
  'no alert fires again if its resolution reaches three instances 120 ms apart: seed %i',
  async (seed) => {
    await using scratch = await scratchDirectory()
    const random = randomNumbers(seed)
    const world = virtualWorld(3)
    const receivers = new Receivers()
    const scenario = { members: 3, setup, lifetime: 3600, steps: [] }
    const around = {
      scenario,
      world,
      receivers,
      random,
      directory: scratch.path,
      hasHistory: false,
      errors: [],
      onOutput: undefined,
    }
    const instances = [0, 1, 2].map((index) => new Member(index, around))
    // Real instances do not start at the same instant either. The seed chooses the offsets.
    for (const instance of instances) {
      await instance.start(setup)
      await world.until(world.clock.now() + random(5000))
    }
    const start = world.clock.now() + 20_000
    const posts = names.flatMap((alertname, index) => {
      const firesAt = start + 37 * index
      const resolvesAt = start + 5000 + index * (150 + 20 * seed) + random(100)
      const alert = { labels: { alertname, team: 'db' }, startsAt: new Date(firesAt).toISOString() }
      const first = random(3)
      return [0, 1, 2].flatMap((place) => {
        const to = instances[(first + place) % 3]
        return [
          { to, at: firesAt + 120 * place, alert },
          { to, at: resolvesAt + 120 * place, alert: { ...alert, endsAt: new Date(resolvesAt).toISOString() } },
        ]
      })
    })
    for (const { to, at, alert } of posts.sort((one, other) => one.at - other.at)) {
      await world.until(Math.max(at, world.clock.now()))
      await to?.call('POST /api/v2/alerts', [alert])
    }
    await world.until(world.clock.now() + 20_000)
    for (const instance of instances) instance.kill()

    const statesOf = (name: string) =>
      receivers.messages.map(({ firing, resolved }) =>
        firing.includes(name) ? 'F' : resolved.includes(name) ? 'R' : '',
      )
    for (const name of names) expect(statesOf(name).join(''), name).toMatch(/^F+R+$/)
  },
)
