import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { roundedFigure, withFigures } from './readme.ts'

const figures = ['901', '9.02', '903', '904', '90.5', '906', '907', '9,080']

test.each(['README.md', 'README.zh-CN.md'])(
  '%s gets the new figures and their version, and keeps its wording',
  (name) => {
    const before = readFileSync(new URL(`../../../${name}`, import.meta.url), 'utf8')
    const after = withFigures(before, figures, '9.10.11')
    expect(after).toMatch(/Tocsin 9\.10\.11 .*\(docs\/performance\.md\)/)
    expect(after).toMatch(
      /1,000.*901 MiB.*9\.02 MiB.*\n.*CPU.* 1 ?%.*\n.*100,000.*903 MiB.*904 MiB.*\n.*10,000.*90\.5 .*906 .*\n.*907 .*9,080 /,
    )
    const words = (text: string) => text.replace(/\d[\d,.]*/g, '')
    expect(words(after)).toBe(words(before))
  },
)

test('a README with a figure that the benchmark does not write is refused', () => {
  const readme = '## Speed\n\n[It](docs/performance.md) needs 140 MiB, answers in 0.1 s, and starts in 2 s.\n'
  expect(() => withFigures(readme, ['137', '4'], '9.10.11')).toThrow(
    'has 3 performance figures, but the benchmark writes 2',
  )
})

test.each([
  [98.7, 'ms', 1, '0.1'],
  [4290, 'ms', 1, '4'],
  [266, 'ms', 2, '0.27'],
  [136, 'MiB', 2, '140'],
])('%d %s with %d digits is written as %s', (value, unit, digits, expected) => {
  expect(roundedFigure(value, unit, digits)).toBe(expected)
})
