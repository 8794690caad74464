import { expect, test } from 'vitest'
import { rowTexts } from './row-texts.ts'

// In the texts, HOST and FREE stand for what differs between the two alerts.
test.each([
  ['Down', 'HOST is down', ['Down', '', '']],
  ['HOST is down', '', ['… is down', '', '']],
  ['Disk full', 'The disk of HOST has FREE% free', ['Disk full', 'has 4% free', 'has 2% free']],
  ['Disk full', 'FREE% free on HOST', ['Disk full', '4% free', '2% free']],
  ['Only FREE% free', '', ['', 'Only 4% free', 'Only 2% free']],
  [
    'Full (instance HOST)',
    'Full\n  VALUE = 0.0FREE364349\n  LABELS = map[a:HOST]',
    ['Full', 'VALUE = 0.0436', 'VALUE = 0.0236'],
  ],
])('%j and %j', (summary, description, expected) => {
  const alerts = Object.entries({ ml: '4', 'db-2': '2' }).map(([instance, free]) => {
    const fill = (text: string) => text.replaceAll('HOST', instance).replace('FREE', free)
    return {
      labels: { alertname: 'A', instance },
      annotations: { summary: fill(summary), description: fill(description) },
    }
  })
  const { header, textOf } = rowTexts(alerts)
  expect([header, ...alerts.map(textOf)]).toEqual(expected)
})
