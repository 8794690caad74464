// The services of a scenario. They answer as the steps say.

import type { Ports } from '../../src/app/ports.ts'
import type { Clock } from '../../src/platform/event-loop/clock.ts'
import { answerFor } from './oracle/answers.ts'
import { readMessage } from './read-message.ts'
import { retryAfter } from './scenario.ts'
import { type AnswerRule, type Message, splitAddress } from './trace.ts'

export class Receivers {
  readonly messages: Message[] = []
  readonly rules: AnswerRule[] = []
  readonly #onOutput: ((line: string) => void) | undefined
  readonly #slowness: number

  constructor(onOutput?: (line: string) => void, slowness = 6) {
    this.#slowness = slowness * 1000
    this.#onOutput = onOutput
  }

  /** Returns the connections of one process. */
  portsOf(member: number, clock: Clock, isAlive: () => boolean): Pick<Ports, 'network' | 'mail'> {
    /** Resolves with the status, or with undefined if the sender gives up first. */
    const receive = (address: string, text: string, signal: AbortSignal) =>
      new Promise<number | undefined>((resolve) => {
        if (!isAlive()) return
        const { endpoint, person } = splitAddress(address)
        const answer = answerFor(this.rules, endpoint, member)
        const content = readMessage(endpoint, text)
        const isPager = !/slack|email/.test(endpoint)
        const own = person && { person, key: content.key && `${person} ${content.key}` }
        const message: Message = {
          at: clock.now(),
          member,
          endpoint,
          answer,
          ...content,
          ...(isPager && { incident: content.key }),
          ...own,
        }
        this.messages.push(message)
        // The id and the boundary of a mail are random.
        this.#onOutput?.(
          `${message.at} member ${member} ${address} ${answer} ${text.replace(/^Message-Id: .*|[\da-f]{60}/gm, '')}`,
        )
        const respond = (status: number): void => {
          if (status === 200 && !signal.aborted) message.confirmedAt = clock.now()
          resolve(status)
        }
        if (typeof answer === 'number') return respond(answer)
        signal.addEventListener('abort', () => resolve(undefined))
        if (answer === 'slow') clock.at(clock.now() + this.#slowness, () => respond(200))
      })
    return {
      network: {
        async request({ url, body }, { signal }) {
          const text = typeof body === 'string' ? body : new TextDecoder().decode(body)
          const status = await receive(new URL(url).pathname.slice(1), text, signal)
          const headers = status === 429 ? { 'retry-after': `${retryAfter}` } : {}
          return status === undefined ? { error: 'aborted' } : { status, headers, body: 'ok' }
        },
      },
      mail: {
        async send({ to: [address = ''], data }, _, signal) {
          const status = await receive(address.replace(/@.*/, '/email'), Buffer.concat(data).toString(), signal)
          if (status === 200) return { sent: true }
          const refused = status === 403 ? 'mail' : status === 429 ? 'login' : undefined
          const failure = { sent: false, retry: status !== 403, error: `${status}` } as const
          if (status === undefined || status === 504) return { ...failure, mayHaveArrived: true }
          return { ...failure, ...(refused && { refused }) }
        },
      },
    }
  }
}
