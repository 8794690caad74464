// Starts three Tocsins that are members of one cluster.

import type { ScratchDirectory } from '../scratch-directory.ts'
import { type AlertRouter, startRouter } from './alert-router.ts'
import { freePort } from './free-port.ts'

export interface TocsinCluster extends AsyncDisposable {
  readonly routers: readonly [AlertRouter, AlertRouter, AlertRouter]
}

/** Resolves when all three members know each other. They stop when the cluster is disposed of. */
export async function startTocsinCluster(scratch: ScratchDirectory, configFile: string): Promise<TocsinCluster> {
  return startMembers(scratch, configFile, await peerFlags())
}

/**
 * Like `startTocsinCluster`, for members that reach each other through an engine.
 * @param flags those that name the engine
 */
export async function startEngineCluster(
  scratch: ScratchDirectory,
  configFile: string,
  flags: readonly string[],
  { hasPeers = false }: { readonly hasPeers?: boolean } = {},
): Promise<TocsinCluster> {
  const peers = hasPeers ? await peerFlags() : () => []
  return startMembers(scratch, configFile, (index) => [...flags, ...peers(index)])
}

/** Returns the flags with which members reach each other directly. */
async function peerFlags(): Promise<(index: 0 | 1 | 2) => readonly string[]> {
  const ports = [await freePort(), await freePort(), await freePort()] as const
  const peers = ports.map((port) => `--cluster.peer=127.0.0.1:${port}`)
  return (index) => [`--cluster.listen-address=127.0.0.1:${ports[index]}`, ...peers]
}

async function startMembers(
  scratch: ScratchDirectory,
  configFile: string,
  flagsOf: (index: 0 | 1 | 2) => readonly string[],
): Promise<TocsinCluster> {
  await using started = new AsyncDisposableStack()
  const start = async (index: 0 | 1 | 2): Promise<AlertRouter> => {
    const flags = [
      '--cluster.peer-timeout=5s',
      `--cluster.peer-name=member${index}`,
      `--web.external-url=http://member${index}.example`,
      ...flagsOf(index),
    ]
    return started.use(await startRouter('tocsin', { configFile, directory: `${scratch.path}/member${index}`, flags }))
  }
  const routers = await Promise.all([start(0), start(1), start(2)])
  for (const router of routers) {
    while ((await router.metric('alertmanager_cluster_members')) !== routers.length)
      await new Promise((resolve) => setTimeout(resolve, 50))
  }
  const members = started.move()
  return { routers, [Symbol.asyncDispose]: () => members.disposeAsync() }
}
