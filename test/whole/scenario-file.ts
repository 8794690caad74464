// A scenario as a file: YAML, a line `----`, and the messages and dead letters that it leads to.

import { Document, isMap, isScalar, isSeq, parse, visit } from 'yaml'
import type { Scenario } from './scenario.ts'
import { describeMessage, describeTime, type Trace } from './trace.ts'

const separator = '----\n'

/** Returns the scenario of a file, and its text up to the outcome. */
export function readScenarioFile(text: string): { readonly scenario: Scenario; readonly head: string } {
  const [head = ''] = text.split(separator)
  const { steps, ...rest } = parse(head)
  const timed = steps.map(({ at, ...step }: { at: string }) => ({ at: secondsIn(at), ...step }))
  return { scenario: { ...rest, steps: timed }, head: head + separator }
}

/** Returns the text of a file up to the outcome. */
export function writeScenario({ steps, ...rest }: Scenario): string {
  const timed = steps.map(({ at, ...step }) => ({
    at: describeTime(at * 1000).replace(/s$/, `${fractionOf(at)}s`),
    ...step,
  }))
  const document = new Document({ ...rest, steps: timed }, { aliasDuplicateObjects: false })
  visit(document, {
    Map(_, map, path) {
      const hasSetup = map.has('setup')
      map.flow = isSeq(path.at(-1)) && !hasSetup
    },
    Seq(_, list) {
      list.flow = list.items.every((item) => isScalar(item) || !isMap(item))
    },
  })
  return document.toString({ lineWidth: 0 }) + separator
}

/**
 * Returns a line for each message and each dead letter. A message that equals the one before it under its key only
 * extends that line.
 */
export function writeOutcome(trace: Trace): string {
  const runs: { readonly line: string; readonly content: string; count: number; until: number }[] = []
  const latest = new Map<string, (typeof runs)[number]>()
  for (const message of trace.messages) {
    const line = describeMessage(message, trace)
    const content = line.slice(line.indexOf(' '))
    const key = `${message.endpoint} ${message.key}`
    const last = latest.get(key)
    if (last?.content === content) Object.assign(last, { count: last.count + 1, until: message.at })
    else {
      const sender = trace.scenario.members > 1 ? `, by member ${message.member}` : ''
      const run = { line: line + sender, content, count: 1, until: message.at }
      runs.push(run)
      latest.set(key, run)
    }
  }
  const lines = [
    ...runs.map(
      ({ line, count, until }) =>
        line + (count > 1 ? `, ${count} times until ${describeTime(until - trace.start)}` : ''),
    ),
    ...trace.deadLetters.map(({ endpoint, alerts }) => `dead letter of ${endpoint}: ${alerts.join(', ')}`),
  ]
  return lines.map((line) => `${line}\n`).join('')
}

function fractionOf(seconds: number): string {
  return (seconds % 1).toFixed(3).replace(/^0|\.?0+$/g, '')
}

function secondsIn(time: string): number {
  const [, hours = 0, minutes = 0, seconds = 0] = /^(?:(\d+)h)?(?:(\d+)m)?(?:([\d.]+)s)?$/.exec(time) ?? []
  return Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds)
}
