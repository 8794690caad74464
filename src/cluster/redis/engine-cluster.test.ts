// @module-tag redis
// @module-tag bulk

import { expect, test } from 'vitest'
import { TextTable } from '../../../test/support/cluster/text-table.ts'
import { VirtualEngine } from '../../../test/support/cluster/virtual-engine.ts'
import { startRedisServer } from '../../../test/support/processes/redis-server.ts'
import { scratchDirectory } from '../../../test/support/scratch-directory.ts'
import { hour, second } from '../../model/time/instant.ts'

test.each([
  ['ahead', hour],
  ['back', -hour],
])(
  'when the clock of the engine is set %s, the members still know each other, keep their time, and one of them notifies',
  async (_, by) => {
    await using scratch = await scratchDirectory()
    await using server = await startRedisServer(scratch)
    const engine = new VirtualEngine(server.port, '{test}')
    const clusters = await Promise.all(
      ['a', 'b', 'c'].map((name) => engine.open(name, [new TextTable('notification log')])),
    )
    await engine.advance(5 * second)
    engine.clockOffset = by
    await engine.advance(15 * second)
    for (const { members, problem } of clusters) {
      expect(members.map(({ name }) => name).sort()).toEqual(['a', 'b', 'c'])
      expect(problem).toBeUndefined()
    }
    expect([...engine.corrections]).toEqual([0])
    const allowed: string[] = []
    for (const { turns, name } of clusters)
      void Promise.resolve(turns.take('key')).then((isAllowed) => isAllowed && allowed.push(name))
    await engine.advance(second)
    expect(allowed).toHaveLength(1)
    await Promise.all(clusters.map((cluster) => cluster[Symbol.asyncDispose]()))
  },
)
