// In each markup, a text is shown with the characters and lines that it was written with, and makes no format, mention
// or disguised link.
// @module-tag bulk

import { expect, test } from 'vitest'
import { elementsOf, marked } from '../../../src/integrations/msteamsv2/text-runs.ts'
import { type Markup, markups } from '../../../src/model/message/markup.ts'
import { readers } from '../../support/integrations/markup-readers.ts'
import { type Random, randomNumbers } from '../../support/random.ts'

const ordinary = [
  'disk',
  'is',
  '97%',
  'db-7',
  '磁盘',
  '__consumer_offsets',
  '[2001:db8::7]:9308',
  '2001:db8:100::1',
  '/var/log/*.gz',
  'rate(x[5m])',
  'a_b_c',
  '<nil>',
  '<',
  '>=',
  '&&',
  '||',
  '~/old',
  'C:\\_svc\\',
  '$HOME',
  '`ls`',
  '"quoted"',
  'getty@tty1.service',
  '#12',
  '-r',
  '{job="a"}',
  '{{',
  '03:12:45',
  '1.',
  '-',
  '+',
  '#',
  '>',
  '&amp;',
  '(x)',
  '*bold*',
  '_slanted_',
  '~~struck~~',
  ':100:',
]
const urls = [
  'https://logs.example/app?_g=1',
  'https://wiki.example/a_b_/~c',
  'http://[2001:db8::7]:9090/graph?a=1&b=2',
  'https://logs.example/app#/x?_g=(time:(from:now-1h))&_a=(q:*)',
  'https://blog.example/@ops/post',
]
const attacks = [
  '@everyone',
  '@here',
  '@alice',
  '<@123>',
  '<!channel>',
  '[x](http://evil.example)',
  '<http://evil.example|x>',
]

/** Words follow each other with a space, and sometimes with a sign or nothing. */
function textFrom(words: readonly string[], random: Random): string {
  const pick = <T>(list: readonly T[]) => list[random(list.length)]
  const word = () => (random(6) === 0 ? ` ${pick(urls)} ` : pick(words)?.replace(/http\S+/, '$& '))
  const line = () => Array.from({ length: 1 + random(5) }, () => `${word()}${pick([' ', ' ', ' ', ', ', ''])}`).join('')
  return Array.from({ length: 1 + random(3) }, () => line().trim()).join('\n')
}

const written = ({ escape: escapeLine, lineBreak }: Markup, text: string) =>
  text.split('\n').map(escapeLine).join(lineBreak)
const linesOf = (text: string) => text.split('\n').flatMap((line) => line.trim() || [])

const parsed = [
  ...(['plain', 'html', 'commonMark', 'teams', 'discord', 'slack', 'rocketchat'] as const),
  ...(['telegramMarkdown', 'telegramMarkdownV2', 'jiraWiki'] as const),
].map((name) => [name, readers[name]] as const)

test.each([...parsed, ['telegramHtml', readers.html], ['pushoverHtml', readers.html], ['sms', readers.plain]] as const)(
  '%s',
  (name, read) => {
    const random = randomNumbers(73)
    for (let round = 0; round < Number(process.env.ROUNDS ?? 300); round++) {
      const text = textFrom([...ordinary, ...attacks], random)
      const source = written(markups[name], text)
      const shown = read(source)
      const links = shown.links.filter((link) => link.text !== 'Open')
      const disguised = links.filter(({ text, url }) => !decodeURIComponent(url).endsWith(text))
      expect({ lines: linesOf(shown.text.replaceAll(' Open', '')), formats: shown.formats, disguised }, source).toEqual(
        {
          lines: linesOf(text),
          formats: [],
          disguised: [],
        },
      )
    }
  },
)

test('the runs of a card for Teams', () => {
  const random = randomNumbers(74)
  for (let round = 0; round < 300; round++) {
    const text = textFrom([...ordinary, ...attacks], random)
    const shown = readers.card(JSON.stringify(elementsOf(written(marked, text))))
    expect([linesOf(shown.text), shown.formats]).toEqual([linesOf(text), []])
  }
})

test.each(parsed.filter(([name]) => !/plain|html|telegram/.test(name)))('a URL can be clicked in %s', (name, read) => {
  for (const url of urls) {
    const { text, links } = read(written(markups[name], `See ${url}.`))
    // The service itself finds a bare URL.
    const targets =
      links.length === 0 ? [/http\S+(?=\.)/.exec(text)?.[0]] : links.map((link) => decodeURIComponent(link.url))
    expect(targets).toEqual([url])
  }
})

test('for an unknown service, only mentions and disguised links are changed', () => {
  const random = randomNumbers(1)
  for (let round = 0; round < 300; round++) {
    const text = textFrom(
      ordinary.filter((word) => word !== '(x)'),
      random,
    )
    expect(written(markups.inert, text).replaceAll('‹#', '<#')).toBe(text)
  }
  const more = ['<users/all>', '<at user_id="all">', '<a href="//evil.example">', '[x]: http://evil.example']
  expect([...attacks, ...more].map(markups.inert.escape)).toEqual([
    '＠everyone',
    '＠here',
    '＠alice',
    '‹＠123>',
    '‹!channel>',
    '[x]（http://evil.example)',
    '‹http://evil.example|x>',
    '‹users/all>',
    '‹at user_id="all">',
    '‹a href="//evil.example">',
    '[x]： http://evil.example',
  ])
})
