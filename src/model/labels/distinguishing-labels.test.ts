import { expect, test } from 'vitest'
import { compareLabels } from './distinguishing-labels.ts'
import { LabelSet } from './label-set.ts'

test.each([
  [['job=j&instance=a'], 'instance job', ''],
  [['job=j&pod=a&uid=1&node=x', 'job=j&pod=b&uid=2&node=y'], 'job', 'pod'],
  [['instance=a&device=1', 'instance=a&device=2', 'instance=b&device=1'], '', 'instance device'],
  [['instance=a&prometheus=1', 'instance=a&prometheus=2'], 'instance', 'prometheus'],
  [['instance=a', 'instance=a&queue=q'], 'instance', 'queue'],
])('%j share "%s", and "%s" distinguishes them', (alerts, ...expected) => {
  const found = compareLabels(alerts.map((each) => LabelSet.fromEntries(new URLSearchParams(each))))
  expect([found.shared, found.distinguishing].map((names) => names.join(' '))).toEqual(expected)
})
