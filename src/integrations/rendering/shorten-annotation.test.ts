import { expect, test } from 'vitest'
import { shortenAnnotation } from './shorten-annotation.ts'

// `^` marks the cut. The results are with and without the link at the cut.
test.each<[string, string, string?]>([
  ['the disk is^ full', 'the disk is…'],
  ['https://a.example/^graph', 'https://a.example/graph', ''],
  ['https://a.example/?q=up ^== 0', 'https://a.example/?q=up == 0', ''],
  ['see https://a.ex^ample/b now', 'see https://a.example/b …', 'see …'],
  ['see https://a.example^ now', 'see https://a.example …'],
  ['见https://a.ex^ample/b，磁盘已满', '见https://a.example/b …', '见…'],
  ['see [the ^graph](https://a.example/(b)) now', 'see [the graph](https://a.example/(b)) …', 'see …'],
  ['see <https://a.example|the ^graph> now', 'see <https://a.example|the graph>…', 'see …'],
  ['<b>x</b> <a href="/b"><i>the ^graph</i></a>', '<b>x</b> <a href="/b"><i>the …</i></a>'],
  ['a &am^p; b', 'a …'],
  ['1\\^.5', '1…'],
  ['is **very ^full** now', 'is …'],
  ['disk_free is ^below min_free', 'disk_free is …'],
  ['run `df ^-h` now', 'run `df …`'],
  ['```\nat `x ^y```', '```\nat `x …\n```'],
  ['it`s <b> ^full', 'it`s <b> …'],
  ['hot \ud83d^\udd25 disk', 'hot …'],
])('%j', (marked, kept, dropped = kept) => {
  const shorten = (keepsLinks: boolean) =>
    shortenAnnotation(marked.replace('^', ''), { length: marked.indexOf('^') + 1, keepsLinks, ellipsis: '…' })
  expect([shorten(true), shorten(false)]).toEqual([kept, dropped])
})

const frames = 'at x.y\n'.repeat(100)

test.each([
  [
    `\`\`\`\n${frames}Error: full\n\`\`\`\nhttps://logs.example`,
    /^```\nat[^`]*…[^`]*Error: full\n```\nhttps:..logs.example$/,
  ],
  [`<pre>${frames}</pre>${'x'.repeat(99)}\nCall us`, /…<\/pre>\nCall us$/],
  [`${frames}<pre>${frames}</pre>`, /^[^<]*…$/],
])('the last lines are kept, unless their markup begins in the removed part (%#)', (text, expected) => {
  expect(shortenAnnotation(text, { length: 150, keepsLinks: true, ellipsis: '…' })).toMatch(expected)
})
