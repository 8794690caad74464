import { expect, test } from 'vitest'
import { LabelSet } from '../labels/label-set.ts'
import { implies } from './implies.ts'
import { Matcher, type MatchType, matchAll } from './matcher.ts'
import { compileSearch } from './regexp.ts'

/** Parses matchers without quotes or escapes, separated by ` & `. */
function parse(text: string): readonly Matcher[] {
  return text.split(' & ').map((part) => {
    const [, name = '', type, value = ''] = /^(.*?)(=~|!~|!=|=)(.*)$/s.exec(part) ?? []
    return new Matcher(type as MatchType, name, value)
  })
}

interface Silences {
  readonly accepted: readonly string[]
  /** Each with the labels of an alert that the silence matches and the bounds do not. */
  readonly escaping: Readonly<Record<string, string>>
  /** Within the bounds, but refused for lack of a proof. */
  readonly unproven?: readonly string[]
}

const table: Readonly<Record<string, Silences>> = {
  'team=db': {
    accepted: [
      'team=db',
      'team=~db',
      'team=~(db)',
      'team=~(?:db)',
      'team=~db|db',
      'team=db & a=~.*',
      'team=~.+ & team=db',
      'team=db & team=web',
    ],
    escaping: {
      'team=web': 'team=web',
      'team=DB': 'team=DB',
      'team=db ': 'team=db ',
      'team=ԁb': 'team=ԁb',
      'Team=db': 'Team=db',
      'a=db': 'a=db',
      'team=': 'a=b',
      'team!=db': 'team=web',
      'team!=web': 'team=x',
      'team!~db': 'team=web',
      'team=~.*': 'team=web',
      'team=~.+': 'team=web',
      'team=~db|web': 'team=web',
      'team=~db|': 'a=b',
      'team=~db|.*': 'team=web',
      'team=~db.*': 'team=dba',
      'team=~.*db': 'team=adb',
      'team=~d.': 'team=dx',
      'team=~db?': 'team=d',
      'team=~(db)*': 'a=b',
      'team=~db{0}': 'team=d',
      'team=~(?i)db': 'team=DB',
      'team=~(?i:db)': 'team=Db',
      'team=~db)|(web': 'team=cobweb',
      'team=~(db)|(web)': 'team=web',
      'team=~db$|^web': 'team=web',
      'team=~\\db': 'team=1b',
      'team=~[db]': 'team=d',
      'team=~db\\|db': 'team=db|db',
      'team=~db\n': 'team=db\n',
      'team=~\\Qdb\\E|web': 'team=web',
      'team=db|db': 'team=db|db',
      'a=x",team="db': 'a=x",team="db',
    },
    unproven: ['team=~^db$', 'team=~d[b]', 'team=~db|web & team!=web'],
  },
  'team=~db|web': {
    accepted: ['team=db', 'team=web', 'team=~web|db', 'team=~(db|web)'],
    escaping: {
      'team=db|web': 'team=db|web',
      'team!~db|web': 'a=b',
      'team=~db|web|x': 'team=x',
      'team=dbweb': 'team=dbweb',
    },
  },
  'id=~[0-9]+': {
    accepted: ['id=~1|22', 'id!=1 & id!=2 & id!=3 & id!=4 & id=~[0-9]+'],
    escaping: { 'id=~1|x': 'id=x' },
    unproven: [`id=~${Array.from({ length: 101 }, (_, i) => i).join('|')}`],
  },
  'host=a.b': {
    accepted: ['host=a.b', 'host=~a\\.b'],
    escaping: { 'host=~a.b': 'host=axb', 'host=~a\\\\.b': 'host=a\\xb' },
  },
  'ns=~shop-.*': {
    accepted: ['ns=shop-', 'ns=shop-eu', 'ns=~shop-.*', 'ns=~shop-.+', 'ns=~shop-eu-.*', 'ns=~shop-a|shop-b'],
    escaping: {
      'ns=~shop.*': 'ns=shops',
      'ns=~shop-.*|x': 'ns=x',
      'ns=~shop-|.*': 'ns=x',
      'ns=~shop-?.*': 'ns=shops',
      'ns=~shop-*': 'ns=shop',
      'ns=~.*shop-.*': 'ns=ashop-',
      'ns=~(?s)shop-.*': 'ns=shop-\n',
      'ns=shop-\nx': 'ns=shop-\nx',
      'ns!~shop-a.*': 'ns=x',
    },
    unproven: ['ns=~shop-[0-9]+'],
  },
  'ns=~a\\.*': { accepted: ['ns=a..'], escaping: { 'ns=~a.*': 'ns=ab' } },
  'ns=~.+': { accepted: ['ns=a', 'ns=~a.*'], escaping: { 'ns=~.*': 'a=b', 'ns!=': 'ns=\n' } },
  'level!=critical': {
    accepted: ['level!=critical', 'level=info', 'level=', 'level=~warn.*', 'level!~crit.*', 'level!~critical|page'],
    escaping: {
      'a=b': 'a=b & level=critical',
      'level!=info': 'level=critical',
      'level=~c.*': 'level=critical',
      'level=~(?i)CRITICAL': 'level=critical',
      'level=~\\x63ritical': 'level=critical',
      'level!~critical.': 'level=critical',
    },
    unproven: ['level=~(a?){1000}'],
  },
  'env!~prod|live': {
    accepted: ['env=dev', 'env!~live|prod|x', 'env=~[0-9]+'],
    escaping: { 'env!=prod': 'env=live', 'env!=prod|live': 'env=live' },
    unproven: ['env!=prod & env!=live'],
  },
  'env!~prod.*': {
    accepted: ['env!~prod.*', 'env=~dev|test'],
    escaping: { 'env!=prod': 'env=prod1', 'env=~pro.*': 'env=prod', 'env!~prod.+': 'env=prod' },
  },
  'team=db & env!=prod': {
    accepted: ['env=dev & team=db', 'team=db & env!=prod & a=b'],
    escaping: { 'team=db': 'team=db & env=prod', 'env=dev': 'env=dev', 'team=dev & env=db': 'team=dev & env=db' },
  },
}

for (const [text, { accepted, escaping, unproven = [] }] of Object.entries(table)) {
  const bounds = parse(text)
  test.each(accepted)(`%j implies ${text}`, (silence) => expect(implies(parse(silence), bounds)).toBe(true))
  test.each(unproven)(`%j is not proven to imply ${text}`, (silence) =>
    expect(implies(parse(silence), bounds)).toBe(false),
  )
  test.each(Object.entries(escaping))(`%j does not imply ${text}: %j`, (silence, alert) => {
    const labels = LabelSet.fromEntries(parse(alert).map(({ name, value }) => [name, value]))
    expect([matchAll(parse(silence), labels), matchAll(bounds, labels)]).toEqual([true, false])
    expect(implies(parse(silence), bounds)).toBe(false)
  })
}

test('no short expression escapes any other, as the regular expression engine itself judges', () => {
  const words = (parts: readonly string[], length: number): readonly string[] =>
    length === 0 ? [''] : ['', ...words(parts, length - 1).flatMap((word) => parts.map((part) => word + part))]
  const values = words(['a', '.', '|', '\n'], 3)
  const matchers = words(['a', '.*', '.+', '|', '\\', '(', ')', '\n'], 3).flatMap((source) => {
    try {
      const matches = values.map(compileSearch(`^(?:${source})$`))
      return [
        { list: [new Matcher('=~', 'a', source)], matches },
        { list: [new Matcher('!~', 'a', source)], matches: matches.map((match) => !match) },
      ]
    } catch {
      return []
    }
  })
  const pairs = matchers.flatMap((own) =>
    matchers.filter(({ list }) => implies(own.list, list)).map((bound) => ({ own, bound })),
  )
  const escapes = pairs.filter(({ own, bound }) => own.matches.some((match, i) => match && !bound.matches[i]))
  expect(pairs.length).toBeGreaterThan(10_000)
  expect(escapes.map(({ own, bound }) => `${own.list} ${bound.list}`)).toEqual([])
})
