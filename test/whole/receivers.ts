// The services of a scenario. They answer as the steps say, and read each request as the real service, or a person, would.

import type { Clock } from '../../src/platform/event-loop/clock.ts'
import type { Network } from '../../src/platform/network/network.ts'
import { answerFor } from './oracle/answers.ts'
import { teams } from './scenario.ts'
import type { AnswerRule, Message } from './trace.ts'

const slowness = 6000

export class Receivers {
  readonly messages: Message[] = []
  readonly rules: AnswerRule[] = []

  /** Returns the network of one process. */
  network(member: number, clock: Clock, isAlive: () => boolean): Network {
    return {
      request: ({ url, body }, { signal }) =>
        new Promise((resolve) => {
          if (!isAlive()) return
          const endpoint = new URL(url).pathname.slice(1)
          const answer = answerFor(this.rules, endpoint, member)
          const text = typeof body === 'string' ? body : new TextDecoder().decode(body)
          const message: Message = { at: clock.now(), member, endpoint, answer, ...read(endpoint, text) }
          this.messages.push(message)
          const respond = (status: number): void => {
            if (status === 200 && !signal.aborted) message.confirmedAt = clock.now()
            resolve({ status, headers: {}, body: 'ok' })
          }
          if (typeof answer === 'number') return respond(answer)
          signal.addEventListener('abort', () => resolve({ error: 'aborted' }))
          if (answer === 'slow') clock.at(clock.now() + slowness, () => respond(200))
        }),
    }
  }
}

const alertNames = [...Object.keys(teams), 'AlertAcknowledged', 'SilenceExpiring']

function read(endpoint: string, text: string): Omit<Message, 'at' | 'member' | 'endpoint' | 'answer'> {
  const json = JSON.parse(text)
  const marks = {
    isDigest: text.includes('TocsinDigest'),
    isFallback: /tocsin_fallback_for|FALLBACK/.test(text),
    escalatedFrom: /(?:"tocsin_escalated_from":"|ESCALATED from )(\w+)/.exec(text)?.[1],
  }
  if (endpoint.endsWith('slack')) return { ...marks, ...readTitle(json.attachments[0].title) }
  if (endpoint.endsWith('pagerduty')) {
    const { firing, resolved } = json.payload.custom_details
    const key = json.dedup_key
    return {
      ...marks,
      key,
      isFiring: json.event_action === 'trigger',
      firing: namesOf(firing),
      resolved: namesOf(resolved),
    }
  }
  const alerts: readonly WireAlert[] = json.alerts
  const { silence_id: id, ends_at: until = '' } = alerts[0]?.annotations ?? {}
  return {
    ...marks,
    key: json.groupKey,
    isFiring: json.status === 'firing',
    firing: namesOf(alerts.filter(({ status }) => status === 'firing')),
    resolved: namesOf(alerts.filter(({ status }) => status === 'resolved')),
    ...(id && { reminder: { id, until: Date.parse(until) } }),
  }
}

interface WireAlert {
  readonly status: string
  readonly labels: Readonly<Record<string, string>>
  readonly annotations: Readonly<Record<string, string>>
}

function namesOf(alerts: readonly WireAlert[] | null): readonly string[] {
  return (alerts ?? []).map(({ labels }) => labels.alertname ?? '').filter((name) => name !== 'TocsinDigest')
}

/** A chat has no incidents, so only the titles of a group's own messages identify anything. */
function readTitle(title: string): Pick<Message, 'key' | 'isFiring' | 'firing' | 'resolved'> {
  const isFiring = title.includes('[FIRING')
  const [firing = '', resolved = ''] =
    isFiring || title.includes('TocsinDigest') ? title.split('resolved:') : ['', title]
  const namesIn = (text: string) =>
    title.includes('] AlertAcknowledged') ? [] : alertNames.filter((name) => new RegExp(`${name} +[(]`).test(text))
  const isOwn = !/TocsinDigest|AlertAcknowledged/.test(title)
  // A reload may change the wait of a step that has paged.
  const key = isOwn ? title.replace(/\[(FIRING:\d+|RESOLVED)\]/, '').replace(/ after \w+/, '') : ''
  return { key, isFiring, firing: isFiring ? namesIn(firing) : [], resolved: namesIn(resolved) }
}
