// A webhook and a mail server that record when notifications arrive. They run in a process of their own.

import { fork } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import type { Arrival, FromSink, Goal, ToSink } from './processes/sink-process.ts'

/** A running sink. Disposing of it kills it. */
export interface Sink extends AsyncDisposable {
  /** The URL without a path. The sink never responds on the path /hang. */
  readonly url: string
  /** The host and port of the mail server. */
  readonly smarthost: string
  /** Resolves when the goal is reached. Rejects after this many seconds. */
  reached(goal: Goal, withinSeconds: number): Promise<void>
  /** All notifications so far, in order. */
  arrivals(): Promise<readonly Arrival[]>
}

export async function openSink(): Promise<Sink> {
  const child = fork(join(import.meta.dirname, 'processes/sink-process.ts'))
  const { port, smtpPort } = await next('listening')

  return {
    url: `http://127.0.0.1:${port}`,
    smarthost: `127.0.0.1:${smtpPort}`,
    reached(goal, withinSeconds) {
      const reached = next('reached', withinSeconds * 1000).then(
        () => {},
        () => {
          const expected = goal.groups === undefined ? `${goal.alerts} alerts` : `${goal.groups} groups`
          throw new Error(`no notifications for ${expected} within ${withinSeconds} s`)
        },
      )
      send({ type: 'goal', goal })
      reached.catch(() => {}) // avoids an unhandled rejection if it fails before it is awaited
      return reached
    },
    async arrivals() {
      const answer = next('arrivals')
      send({ type: 'list' })
      return (await answer).arrivals
    },
    async [Symbol.asyncDispose]() {
      child.kill()
      if (child.exitCode === null && child.signalCode === null) await once(child, 'exit')
    },
  }

  function send(message: ToSink): void {
    child.send(message)
  }

  function next<T extends FromSink['type']>(type: T, within = 60_000): Promise<Extract<FromSink, { type: T }>> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => settle(() => reject(new Error(`expected "${type}" from the sink`))), within)
      child.on('message', receive)
      function receive(message: FromSink): void {
        if (message.type === type) settle(() => resolve(message as Extract<FromSink, { type: T }>)) // just compared
      }
      function settle(finish: () => void): void {
        clearTimeout(timer)
        child.off('message', receive)
        finish()
      }
    })
  }
}
