import { queryObjects } from 'node:v8'
import { expect, test } from 'vitest'
import { LabelSet } from '../../model/labels/label-set.ts'
import { zeroTimestamp } from '../../model/time/instant.ts'
import { AlertSerializer } from './alert-serializer.ts'

test('an alert with thousands of labels is serialized without a cache for each label', () => {
  const labels = LabelSet.fromEntries(Array.from({ length: 5000 }, (_, index) => [`label_${index}`, '<']))
  const times = { startsAt: zeroTimestamp, endsAt: zeroTimestamp, updatedAt: zeroTimestamp }
  const alert = { labels, annotations: LabelSet.empty, ...times, generatorURL: '', timeout: false }
  const serializer = new AlertSerializer()
  const mapsBefore = queryObjects(Map, { format: 'count' })
  const json = serializer.toJson(alert, '[]', '{}')
  expect(queryObjects(Map, { format: 'count' }) - mapsBefore).toBeLessThan(100)
  expect(JSON.parse(json).labels).toEqual(labels.toJSON())
  // This also keeps the serializer alive while the maps are counted.
  expect(serializer.toJson(alert, '[]', '{}')).toBe(json)
})
