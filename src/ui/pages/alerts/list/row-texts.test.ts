import { expect, test } from 'vitest'
import { rowTexts } from './row-texts.ts'

// In the texts, HOST and FREE stand for what differs between the two alerts.
test.each([
  ['Disk full', 'The disk of HOST is full', ['', '', '']],
  ['HOST is not full', '', ['', 'ml is not full', 'db-2 is not full']],
  ['No space', 'Clean up HOST', ['No space', '', '']],
  ['No space', 'HOST has FREE% free', ['No space', 'ml has 4% free', 'db-2 has 2% free']],
  ['Disk full (instance HOST)', '磁盘已满', ['磁盘已满', '', '']],
  ['Full', 'Full\n VALUE = 0.0FREE364349\n LABELS = map[a:HOST]', ['', 'Full VALUE = 0.0436', 'Full VALUE = 0.0236']],
])('%j and %j', (summary, description, expected) => {
  const alerts = Object.entries({ ml: '4', 'db-2': '2' }).map(([instance, free]) => {
    const fill = (text: string) => text.replaceAll('HOST', instance).replace('FREE', free)
    return {
      labels: { alertname: 'DiskFull', instance },
      annotations: { summary: fill(summary), description: fill(description) },
    }
  })
  const { header, textOf } = rowTexts(alerts, () => ['instance'])
  expect([header, ...alerts.map(textOf)]).toEqual(expected)
})
