import { expect, test } from 'vitest'
import type { Route } from '../routing/route.ts'
import { stepsOf } from './steps.ts'
import { shiftedWait } from './wait.ts'

const escalate = ['lead', 'second', 'lead'].map((receiver, index) => ({ receiver, after: index + 1 }))
const idsWith = (integrations: unknown[]) =>
  stepsOf({ receiver: 'team', escalate } as unknown as Route, {
    receivers: new Map([['team', integrations as never[]]]),
    config: { rotas: new Map() },
  }).map(({ id }) => id)

test('a receiver that is in several steps is numbered', () => {
  expect(idsWith([{}])).toEqual(['lead', 'second', 'lead#2'])
})

test('a route whose receiver has no integrations has no steps', () => {
  expect(idsWith([])).toEqual([])
})

test('a paused wait keeps its length when the wall clock is set', () => {
  expect(shiftedWait({ since: 10, pausedAt: 15 }, 100)).toEqual({ since: 110, pausedAt: 115 })
})
