// Each release and today's server take turns in one data directory.
// @module-tag bulk

import { expect, test } from 'vitest'
import { startProcess } from '../support/processes/child-process.ts'
import { freePort } from '../support/processes/free-port.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { install, use } from './installation.ts'
import { hasCommit, recordedReleases, sourcesOf, today } from './release.ts'
import { readStoredState } from './stored-state.ts'

test.for(recordedReleases())(
  '%s refuses a directory that today has migrated, or has all of it',
  async (name, { skip }) => {
    const commit = name.slice(name.lastIndexOf('-') + 1)
    skip(!(await hasCommit(commit)), 'the clone does not have the commit of the release')
    const release = await sourcesOf(commit)
    await using scratch = await scratchDirectory()
    const flags = async () => [
      '--storage.path=data',
      `--web.listen-address=127.0.0.1:${await freePort()}`,
      '--cluster.listen-address=',
    ]
    const stateOf = async (program: readonly string[]) => {
      const all = await flags()
      await using server = startProcess([...program, ...all], { cwd: scratch.path })
      const listens = await server.printed(/Listening/).then(
        () => true,
        () => false,
      )
      if (!listens) return { ...(await server.exited), output: server.output() }
      const origin = `http://${all[1]?.split('=')[1]}`
      const state = await readStoredState((path) =>
        fetch(origin + path).then((response) => (response.ok ? response.json() : undefined)),
      )
      await server.stop()
      return { alerts: state.alerts, silences: state.silences }
    }
    await using server = await install(release, scratch.path)
    await use(server, scratch.path)
    await server.process.stop()
    const state = await stateOf(release.program)
    expect(state).toMatchObject({
      alerts: { length: server.hasOverrides ? 12 : server.hasRota ? 10 : 9 },
      silences: expect.any(Array),
    })
    expect(await stateOf(today.program)).toMatchObject(state)
    const back = await stateOf(release.program)
    if ('code' in back)
      expect(back).toMatchObject({ code: 1, output: expect.stringContaining('start the newer version') })
    else expect(back).toEqual(state)
    expect(await stateOf(today.program)).toMatchObject(state)
  },
)
