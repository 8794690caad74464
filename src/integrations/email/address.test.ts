import { describe, expect, test } from 'vitest'
import { parseAddressList } from './address.ts'

// More addresses are in test/compatibility/email/email-cases.ts, with the results of Alertmanager.
describe('addresses', () => {
  test.each([
    ['a@b', ['a@b']],
    [' a@b\t, c@d ', ['a@b', 'c@d']],
    ['a@b,\n  c@d\n', ['a@b', 'c@d']],
    [',, a@b,,c@d,', ['a@b', 'c@d']],
    ['Jane Doe <jane@example.org>', ['jane@example.org']],
    ['<jane@example.org>', ['jane@example.org']],
    ['"Doe, \\"Jane\\"" <jane@example.org>, x@y', ['jane@example.org', 'x@y']],
    ['Jörg <jörg@exämple.org>', ['jörg@exämple.org']],
    ['J. R. <j@r>', ['j@r']],
    ['a@b (comment (nested) \\) still), c@d', ['a@b', 'c@d']],
    ['Jane (the) Doe <a@b> (x)', ['a@b']],
    ['undisclosed-recipients:;', []],
    ['Friends: a@b, C <c@d>;, e@f', ['a@b', 'c@d', 'e@f']],
    ['a@[127.0.0.1]', ['a@[127.0.0.1]']],
    ['a@[IPv6:fe80::1]', ['a@[IPv6:fe80::1]']],
    ['"plain"@b', ['plain@b']],
    ['"two words"@b', ['"two words"@b']],
    ['"a> BODY=8BITMIME"@b', ['"a> BODY=8BITMIME"@b']],
    ['"quo\\"te\\\\"@b', ['"quo\\"te\\\\"@b']],
    ['"a\\\u2028"@b', ['"a\\\\\u2028"@b']],
    ["o'brien+x!#$%&*/=?^_`{|}~-@b", ["o'brien+x!#$%&*/=?^_`{|}~-@b"]],
  ])('%s', (text, expected) => {
    expect(parseAddressList(text)).toEqual(expected)
  })

  test.each([
    ['', 'missing address'],
    ['  ,', 'missing address'],
    ['Nobody:;,', 'missing address'],
    ['"Jane Doe"', 'missing <address> at the end'],
    ['"Jane Doe"@b.', 'missing <address> before "@b."'],
    ['<"Jane Doe"', 'missing @ at the end'],
    ['jane', 'missing @ at the end'],
    ['Jane Doe', 'missing <address> at the end'],
    ['a..b@c', 'misplaced dot before "@c"'],
    ['.a@b', 'misplaced dot before "@b"'],
    ['a@b.', 'misplaced dot at the end'],
    ['a@', 'missing domain at the end'],
    ['a@[mail]', 'missing domain at the end'],
    ['a@[::1]', 'missing domain at the end'],
    ['a@[fe80::1%eth0]', 'missing domain at the end'],
    ['""@b', 'missing address before "@b"'],
    ['a@b c@d', 'missing comma before "c@d"'],
    ['a@b; c@d', 'missing comma before "; c@d"'],
    ['a@b\nc@d', 'missing comma before "c@d"'],
    ['<a@b', 'missing > at the end'],
    ['a@b (open', 'unclosed comment at the end'],
    ['G: a@b', 'missing comma at the end'],
    ['G: H: a@b;;', 'missing @ before ": a@b;;"'],
    ['"open@b', 'missing address or name before "\\"open@b"'],
    ['a\u0000@b', 'missing @ before "\\u0000@b"'],
  ])('rejects %j', (text, message) => {
    expect(() => parseAddressList(text)).toThrow(new Error(message))
  })
})
