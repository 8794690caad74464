// Judges a trace by the promises of docs/reference/guarantees.md. This folder imports no logic from src.

import { isOrdinaryNight } from '../complexity.ts'
import { describeMessage, type Trace } from '../trace.ts'
import { type Allowance, type AllowanceName, allowances } from './allowances.ts'
import { overtakingPagesAreRepeated, rightBooks } from './books.ts'
import { whatWasOpenedIsClosed } from './closed.ts'
import { configuredTimes } from './configured-times.ts'
import { Evidence } from './evidence.ts'
import { exactFlushes } from './exact-flushes.ts'
import { noFalsePage } from './no-false-page.ts'
import { noFalseResolution } from './no-false-resolution.ts'
import { noLostPage } from './no-lost-page.ts'
import { nothingTwice } from './nothing-twice.ts'
import { promptRecovery } from './prompt-recovery.ts'
import { onlyOnCall, promptHandovers } from './rotas.ts'
import { stepsInOrder } from './steps-in-order.ts'
import { stepsOnTime } from './steps-on-time.ts'
import { trueExplanations } from './true-explanations.ts'
import { trueStatements } from './true-statements.ts'
import { wholeState } from './whole-state.ts'

export interface Violation {
  readonly invariant: string
  readonly detail: string
  /** Whether no page is lost by it, no problem is called resolved, and no incident stays open. */
  readonly isHarmless: boolean
}

type Checks = Readonly<Record<string, (evidence: Evidence) => Iterable<string>>>

const graveChecks: Checks = {
  'no error': ({ trace }) => trace.errors,
  'no false page': noFalsePage,
  'no false "resolved"': noFalseResolution,
  'no lost page': noLostPage,
  'a flush sends its changes, and nothing is sent between flushes': exactFlushes,
  'the times and limits of the configuration hold': configuredTimes,
  'what was opened is closed': whatWasOpenedIsClosed,
  "a pager's books are right": rightBooks,
  'a late resolution does not close a new incident': overtakingPagesAreRepeated,
  'the state is whole, and nothing comes back': wholeState,
  'a receiver that is back gets what has waited': promptRecovery,
  'an unanswered problem reaches each step on time': stepsOnTime,
  'whoever comes on call is sent what fires': promptHandovers,
  // This comes after all checks that use allowances.
  "an ordinary night needs only Alertmanager's exceptions": ({ trace, used }) =>
    isOrdinaryNight(trace.scenario) ? [...used].filter((name) => !(allowances[name] as Allowance).isAlertmanagers) : [],
}

const harmlessChecks: Checks = {
  'nothing twice': nothingTwice,
  'only the one on call is paged': onlyOnCall,
  'an explanation is true': trueExplanations,
  'what the page and the history say is true': trueStatements,
  'no one is woken out of order or needlessly, and an answer counts': stepsInOrder,
}

export interface Judgement {
  /** The first violation of each invariant. */
  readonly violations: readonly Violation[]
  readonly allowances: readonly AllowanceName[]
}

export function judge(trace: Trace): Judgement {
  const evidence = new Evidence(trace)
  const violations = Object.entries({ ...graveChecks, ...harmlessChecks }).flatMap(([invariant, check]) => {
    const [detail] = check(evidence)
    return detail === undefined ? [] : [{ invariant, detail, isHarmless: invariant in harmlessChecks }]
  })
  return { violations, allowances: [...evidence.used] }
}

/** Compares the traces of a scenario with and without its reads. */
export function judgeReads(trace: Trace, withoutReads: Trace): readonly Violation[] {
  const [lines = [], expected = []] = [trace, withoutReads].map((each) =>
    each.messages.map((message) => describeMessage(message, each)).sort(),
  )
  const other = lines.find((line, index) => line !== expected[index]) ?? expected[lines.length]
  return other === undefined
    ? []
    : [{ invariant: 'reading changes nothing', detail: `the messages differ at "${other}"`, isHarmless: false }]
}
