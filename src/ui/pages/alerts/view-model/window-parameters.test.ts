import { expect, test } from 'vitest'
import { parseUrlSearch } from '../../../url-search.ts'
import { readAlertsView } from '../alerts-view.ts'
import { windowParameters, windowStep } from './window-parameters.ts'

const first = { size: windowStep, expanded: new Set<string>() }

test.each([
  ['', first, undefined],
  ['?columns=a&open=1', first, undefined],
  [
    '',
    { ...first, size: 1000 },
    'window=1000&order=severity&group_by=alertname&active=true&silenced=false&inhibited=false&muted=false',
  ],
  [
    '?filter={a="b",c!="d"}&receiver=x.*&silenced=true&order=oldest',
    { ...first, expanded: new Set(['g 1']) },
    'window=250&order=oldest&active=true&silenced=true&inhibited=false&muted=false&receiver=x.*&filter=a%3D%22b%22&filter=c%21%3D%22d%22&expand=g+1',
  ],
])('%s', (search, options, expected) => {
  expect(windowParameters(readAlertsView(parseUrlSearch(search)), options)).toBe(expected)
})
