// How a child process asks the server for what it needs. `SimulationWorkers.answerCalls` answers.

import type { CallBack } from '../../platform/event-loop/workers/worker-protocol.ts'
import type { CurrentItem, ServerCalls } from './api/simulation-workers.ts'

/** Returns the server as a job sees it. `Message` is what the job sends while it runs. */
export function serverOf<Message>(callBack: CallBack) {
  // The server answers with the result of its function of this name.
  const remote = <Name extends keyof ServerCalls<Message>>(name: Name) =>
    ((input: unknown) => callBack({ name, input })) as ServerCalls<Message>[Name]
  const nextPage = remote('current')
  return {
    history: { search: remote('search'), scan: remote('scan'), lookUp: remote('lookUp') },
    send: remote('send'),
    async *current(): AsyncGenerator<CurrentItem> {
      for (let page = await nextPage(); page.length > 0; page = await nextPage()) yield* page
    },
  }
}
