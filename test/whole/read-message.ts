// Reads a request or a mail as the real service, or a person, would.

import { teams } from './scenario.ts'
import type { Message } from './trace.ts'

type Content = Pick<Message, 'key' | 'isFiring' | 'firing' | 'resolved' | 'isCut' | 'reminder'>

const alertNames = [...Object.keys(teams), 'AlertAcknowledged', 'SilenceExpiring']

/** The title of a notice about an acknowledgement, which has the readable style. */
const isAcknowledgement = /^(?:\[FALLBACK\] )?on-call acknowledged/

export function readMessage(endpoint: string, raw: string): Omit<Message, 'at' | 'member' | 'endpoint' | 'answer'> {
  const kind = endpoint.slice(endpoint.indexOf('/') + 1)
  const text = kind === 'email' ? raw.replaceAll('=\r\n', '').replaceAll('=3D', '=') : raw
  const read = { email: readMail, slack: readTitle, pagerduty: readEvent }[kind] ?? readWebhook
  const acknowledged = [...text.matchAll(/on-call acknowledged (?:\d+ alerts \(([^)]*)|(\w+))/g)]
  return {
    isDigest: text.includes('TocsinDigest'),
    // A title names the failed receiver only if that is the same for all alerts. These receivers have no routes.
    isFallback: /tocsin_fallback_for|FALLBACK/.test(text) || /^(?:sms|phone|deputy)\d*\/slack/.test(endpoint),
    escalatedFrom: /(?:"tocsin_escalated_from":"|ESCALATED from )(\w+)/.exec(text)?.[1],
    link: /#\/acknowledge\/([0-9a-f]+)/.exec(text)?.[1],
    acknowledged: acknowledged.flatMap(([, several, one = '']) => several?.split(', ') ?? one),
    ...read(text),
  }
}

interface WireAlert {
  readonly status: string
  readonly labels: Readonly<Record<string, string>>
  readonly annotations: Readonly<Record<string, string>>
}

function readWebhook(text: string): Content {
  const json = JSON.parse(text)
  const alerts: readonly WireAlert[] = json.alerts
  const { silence_id: id, ends_at: until = '' } = alerts[0]?.annotations ?? {}
  return {
    key: json.groupKey,
    isFiring: json.status === 'firing',
    firing: namesOf(alerts.filter(({ status }) => status === 'firing')),
    resolved: namesOf(alerts.filter(({ status }) => status === 'resolved')),
    isCut: json.truncatedAlerts > 0,
    ...(id && { reminder: { id, until: Date.parse(until) } }),
  }
}

function readEvent(text: string): Content {
  const { dedup_key: key, event_action: action, payload } = JSON.parse(text)
  const { firing, resolved } = payload.custom_details
  return { key, isFiring: action === 'trigger', firing: namesOf(firing), resolved: namesOf(resolved) }
}

function namesOf(alerts: readonly WireAlert[] | null): readonly string[] {
  return (alerts ?? []).map(({ labels }) => labels.alertname ?? '').filter((name) => name !== 'TocsinDigest')
}

/** A chat has no incidents, so only the titles of a group's own messages identify anything. */
function readTitle(text: string): Content {
  const { title, footer: step } = JSON.parse(text).attachments[0]
  if (isAcknowledgement.test(title)) return { key: '', isFiring: true, firing: [], resolved: [] }
  const isFiring = title.includes('[FIRING')
  const [firing = '', resolved = ''] =
    isFiring || title.includes('TocsinDigest') ? title.split('resolved:') : ['', title]
  const namesIn = (part: string) => alertNames.filter((name) => new RegExp(`${name} +[(]`).test(part))
  const state = /(\[ESCALATED .*?\] )?\[(FIRING:\d+|RESOLVED)\]/
  const key = title.includes('TocsinDigest') ? '' : title.replace(state, step && `[${step}] `)
  return { key, isFiring, firing: isFiring ? namesIn(firing) : [], resolved: namesIn(resolved) }
}

/** A mail has a section for each state. Each alert has its name, unless the heading has that of all. */
function readMail(text: string): Content {
  const [, heading = ''] = /<h1[^>]*>(\w*)/.exec(text) ?? []
  const [front = '', resolved] = text.split('>Resolved &middot; ')
  const [, firing] = front.split('>Firing &middot; ')
  const namesIn = (section: string | undefined): readonly string[] => {
    if (section === undefined) return []
    const own = Array.from(section.matchAll(/<\/span>&ensp;<span class="ink"[^>]*>(\w+)</g), ([, name = '']) => name)
    return (own.length > 0 ? own : [heading]).filter((name) => alertNames.includes(name))
  }
  const key = /^In-Reply-To: (.*)/m.exec(text)?.[1] ?? ''
  if (isAcknowledgement.test(/^Subject: (.*)/m.exec(text)?.[1] ?? ''))
    return { key, isFiring: true, firing: ['AlertAcknowledged'], resolved: [] }
  return { key, isFiring: firing !== undefined, firing: namesIn(firing), resolved: namesIn(resolved) }
}
