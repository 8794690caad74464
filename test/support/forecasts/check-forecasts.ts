// Plays a situation, asks about the future, lets a day pass, and compares each statement with what the services got.

import type { WireHistory } from '../../../src/features/history/schema.ts'
import { day, second } from '../../../src/model/time/instant.ts'
import { randomNumbers } from '../random.ts'
import { withScriptedServices } from '../scripted-services.ts'
import { drawSituation, iso, members, noon, type Server } from './situation.ts'
import { askAboutFuture, type Page, type Statement } from './statements.ts'

/** One alert in one request to a service. */
interface Message {
  readonly at: number
  readonly receiver: string
  readonly alert: string
  readonly step: string | undefined
  readonly isDigest: boolean
  readonly isReminder: boolean
  /** How many alerts the request has. */
  readonly size: number
  readonly isAcknowledged: boolean
  readonly isAccepted: boolean
}

interface Facts {
  readonly now: number
  readonly messages: readonly Message[]
  /** When a rate limit has held a message, and for whom. */
  readonly holds: readonly { readonly at: number; readonly receiver: string | undefined }[]
}

/** Escalations notice the start and the end of a silence up to a second late. */
const precision = 2 * second

/** Returns all statements of a seed, and a description of each that has not come true. */
export async function checkForecasts(seed: number) {
  const situation = drawSituation(randomNumbers(seed))
  const { config, refusing, past, now } = situation
  const messages: Message[] = []
  await using server: Server = await withScriptedServices(config, {
    http(url, body) {
      const at = server.now()
      const receiver = url.slice(url.lastIndexOf('/') + 1)
      const isAccepted = receiver !== refusing?.receiver || at >= refusing.until
      const { alerts, groupKey, notification_reason: reason } = JSON.parse(body)
      const request = {
        at,
        receiver,
        isAccepted,
        size: alerts.length,
        isDigest: groupKey.includes('digest='),
        isReminder: reason === 'repeat interval elapsed',
      }
      for (const { fingerprint: alert, annotations } of alerts) {
        // Members are paged by a step only through the rota `secondary`.
        const step = annotations.tocsin_escalated_from && (members.includes(receiver) ? 'secondary' : receiver)
        messages.push({ ...request, alert, step, isAcknowledged: 'tocsin_acknowledged_by' in annotations })
      }
      return isAccepted ? undefined : { status: 401 }
    },
  })
  const until = (at: number) => server.until((at - noon) / second)
  for (const { at, path, body } of past) {
    await until(at)
    const response = await server.call('POST', path, body)
    if (response && (typeof response === 'string' || response.message))
      throw new Error(`seed ${seed}: ${path} has answered ${JSON.stringify(response)}`)
  }
  await until(now)
  const all = await askAboutFuture(server, situation)
  const statements = all.filter((each) => each.kind !== 'next' || each.at < now + day)
  await until(now + day + precision)
  const held: WireHistory = await server.call('GET', '/api/tocsin/v1/history?kind=notification held&limit=1000')
  const holds = held.entries.map(({ at, receiver }) => ({ at: Date.parse(at), receiver }))
  const wrong = statements.flatMap((statement) => {
    const instead = contradiction(statement, { now, messages, holds })
    return instead === undefined ? [] : `seed ${seed}, asked at ${iso(now)}: ${statement.text} But ${instead}.`
  })
  return { statements, wrong }
}

/** Returns what has happened instead. Undefined if the statement is true, or excused. */
function contradiction(statement: Statement, facts: Facts): string | undefined {
  if (statement.kind === 'page') return falsePage(statement, facts)
  if (statement.kind === 'complete') return missingPage(statement, facts)
  const { now, messages, holds } = facts
  const { alerts, step, receiver } = statement
  const toReceiver = messages.filter(
    (each) => alerts.includes(each.alert) && each.receiver === (receiver ?? each.receiver),
  )
  const own = toReceiver.filter((each) => each.step === step)
  const accepted = own.filter(({ isAccepted }) => isAccepted)
  // The first excuse: no one can know that a member refuses who has not been tried. That changes all that follows.
  const [attempt] = own
  const dependsOn = statement.kind === 'next' ? statement.after : statement.by
  if (attempt !== undefined && !attempt.isAccepted && now < attempt.at && attempt.at <= dependsOn) return undefined
  if (statement.kind === 'waiting') {
    // A member who has had the alert in an earlier shift waits for it again.
    const last = messages.findLast(
      (each) => alerts.includes(each.alert) && each.step === step && each.at <= statement.by,
    )
    return last && last.at > now && accepted.includes(last) ? `there is a message to ${describe(last)}` : undefined
  }
  if (statement.kind === 'notified') {
    const last = accepted.findLast(({ at }) => at <= statement.by)
    if (last !== undefined && isNear(last.at, statement.at ?? last.at)) return undefined
    return `the last message is ${describe(last)}`
  }
  const first = own.find(({ at }) => at > statement.after)
  if (isNear(first?.at, statement.at)) return undefined
  if (first === undefined || first.at > statement.at) {
    // A digest lists an alert once, even if a route and its step have both held it.
    if (toReceiver.some(({ at, isDigest }) => isDigest && isNear(at, statement.at))) return undefined
    // The second excuse: a rate limit has held the message at that time.
    const isHeld = holds.some((hold) => isNear(hold.at, statement.at) && hold.receiver === (receiver ?? hold.receiver))
    if (isHeld && !statement.isDigest) return undefined
  }
  return `the next message is ${describe(first)}`
}

function falsePage({ alerts, step, receiver, at, mayBeHeld }: Page, { messages, holds }: Facts): string | undefined {
  const own = messages.filter((each) => alerts.includes(each.alert) && each.receiver === receiver)
  // A digest lists an alert once, even if a route and its step have both held it.
  if (own.some((each) => isNear(each.at, at) && (each.isDigest || (each.step === step && !each.isReminder))))
    return undefined
  if (mayBeHeld && holds.some((hold) => isNear(hold.at, at) && hold.receiver === receiver)) return undefined
  return `${receiver} is not paged at ${iso(at)}`
}

function missingPage(
  { alerts, by, listed }: Statement & { readonly kind: 'complete' },
  { now, messages }: Facts,
): string | undefined {
  const accepted = messages.filter((each) => alerts.includes(each.alert) && each.step && each.isAccepted)
  const isPage = (message: Message) => {
    const isFirst =
      accepted.find((each) => each.step === message.step && each.receiver === message.receiver) === message
    // A later digest may have only a reminder, and a later message with two alerts may be about the other one.
    const isAboutAlert = isFirst || (message.size === 1 && !message.isReminder)
    return isAboutAlert && !message.isAcknowledged
  }
  const isListed = ({ step, receiver, at }: Message) =>
    listed.some(
      (page) =>
        page.step === step && page.receiver === receiver && (isNear(page.at, at) || (page.mayBeHeld && page.at < at)),
    )
  const missing = accepted.find((each) => now < each.at && each.at <= by - precision && isPage(each) && !isListed(each))
  return missing && `there is a page to ${describe(missing)}`
}

function isNear(one: number | undefined, other: number): boolean {
  return one !== undefined && Math.abs(one - other) <= precision
}

function describe(message: Message | undefined): string {
  return message ? `${message.receiver} at ${iso(message.at)}` : 'none'
}
