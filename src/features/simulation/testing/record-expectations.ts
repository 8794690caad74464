// Rewrites a test file so that it expects what its tests have sent. Comments, and expectations that are met, stay.

import { type Document, isMap, isPair, isSeq, type Node, parseDocument, Scalar, visit, type YAMLMap } from 'yaml'
import { formatDuration } from '../../../model/time/duration.ts'
import { describeExpectation } from './compare-notifications.ts'
import type { TestResult } from './run-config-test.ts'
import type { TestNotification } from './test-notification.ts'

/** An expectation that a recording has removed. */
export interface RemovedExpectation {
  /** Its line before the recording. */
  readonly line: number
  readonly list: 'expect' | 'expect_none'
  readonly description: string
}

/** Returns the expectations that `recordExpectations` removes for these results: those that are not met. */
export function removedExpectations(results: readonly TestResult[]): readonly RemovedExpectation[] {
  return results.flatMap(({ test, failures }) =>
    failures.flatMap(({ expectation, line }) => {
      if (expectation === undefined) return []
      const list = test.expect.includes(expectation) ? 'expect' : 'expect_none'
      return [{ line, list, description: describeExpectation(expectation) }]
    }),
  )
}

/**
 * Returns the new text of a test file.
 * @param results one for each test in the file
 */
export function recordExpectations(text: string, results: readonly TestResult[]): string {
  // With this schema all values are texts, so a label such as `1.10` is written as it was read.
  // Without `silent`, an empty document at the end would be an error.
  const document = parseDocument(text, { schema: 'failsafe', logLevel: 'silent' })
  expandSharedExpectations(document)
  for (const [index, result] of results.entries()) {
    const node = document.getIn(['tests', index])
    if (isMap(node) && result.stopped === undefined) recordTest(document, node, result)
  }
  return document.toString({ lineWidth: 0 })
}

/** Replaces aliases in expectations by copies, because what one test meets, another may not. */
function expandSharedExpectations(document: Document): void {
  visit(document, {
    Alias(_, alias, ancestors) {
      if (!ancestors.some((each) => isPair(each) && /^expect(?:_none)?$/.test(String(each.key)))) return undefined
      const copy = alias.resolve(document)?.clone() as Node // The file was decoded, so each alias has its anchor.
      return Object.assign(copy, { anchor: undefined })
    },
  })
}

function recordTest(document: Document, node: YAMLMap, { test, notifications, met, failures }: TestResult): void {
  const written = node.get('expect')
  const items = notifications
    .filter(({ attempt }) => attempt.error === undefined)
    .map((notification) => {
      const expectation = met.get(notification)
      const kept = expectation && isSeq(written) ? written.items[test.expect.indexOf(expectation)] : undefined
      return kept ?? document.createNode(expectationOf(notification), { flow: true })
    })
  // By default, a test ends an hour after its last expectation. The new ones must not make it longer.
  if (!node.has('until')) node.set('until', formatDuration(test.until))
  if (isSeq(written)) Object.assign(written, { items, flow: false })
  else node.set('expect', document.createNode(items))
  node.set('expect_nothing_else', 'true')
  const excluded = node.get('expect_none')
  const unmet = new Set(failures.map(({ expectation }) => expectation))
  if (isSeq(excluded)) excluded.items = excluded.items.filter((_, index) => !unmet.has(test.expectNone[index]))
}

function expectationOf({ at, attempt, escalatedFrom, status, names }: TestNotification): object {
  const alerts = names.map(quoteIfNull)
  return {
    at: formatDuration(at),
    receiver: quoteIfNull(attempt.receiver),
    integration: attempt.integration.name,
    ...(escalatedFrom !== undefined && { escalated_from: quoteIfNull(escalatedFrom) }),
    status,
    alerts,
  }
}

/** `null` is a common name of a receiver, but YAML only reads it as a text in quotes. */
function quoteIfNull(name: string): Scalar | string {
  return /^(?:null|~|)$/i.test(name) ? Object.assign(new Scalar(name), { type: Scalar.QUOTE_SINGLE }) : name
}
