// @module-tag bulk

import { queryObjects } from 'node:v8'
import { expect, test } from 'vitest'
import { LabelSet } from '../../model/labels/label-set.ts'
import { zeroTimestamp } from '../../model/time/instant.ts'
import { AlertSerializer } from './alert-serializer.ts'

/** Returns the labels in the JSON of an alert that has them. */
function roundTrip(serializer: AlertSerializer, labels: LabelSet): unknown {
  const times = { startsAt: zeroTimestamp, endsAt: zeroTimestamp, updatedAt: zeroTimestamp }
  const alert = { labels, annotations: LabelSet.empty, ...times, generatorURL: '', timeout: false }
  return JSON.parse(serializer.toJson(alert, '[]', '{}')).labels
}

test.each([
  { alerts: 1, labelsEach: 30_000 },
  { alerts: 300, labelsEach: 100 },
])('the caches stay small when $alerts alerts invent $labelsEach label names each', ({ alerts, labelsEach }) => {
  const serializer = new AlertSerializer()
  const mapsBefore = queryObjects(Map, { format: 'count' })
  for (let alert = 0; alert < alerts; alert++) {
    const labels = LabelSet.fromEntries(Array.from({ length: labelsEach }, (_, index) => [`l_${alert}_${index}`, '<']))
    expect(roundTrip(serializer, labels)).toEqual(labels.toJSON())
  }
  expect(queryObjects(Map, { format: 'count' }) - mapsBefore).toBeLessThan(11_000)
  // This keeps the serializer alive until the maps are counted.
  expect(roundTrip(serializer, LabelSet.fromRecord({ a: 'b' }))).toEqual({ a: 'b' })
})
