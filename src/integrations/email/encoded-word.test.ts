import { expect, test } from 'vitest'
import { encodeAddressHeader, encodeHeaderText } from './encoded-word.ts'

test.each([
  ['', ''],
  ['plain = ? _ text\t~', 'plain = ? _ text\t~'],
  ['ü', '=?utf-8?q?=C3=BC?='],
  ['Jörg <j@example.org>', '=?utf-8?q?J=C3=B6rg_<j@example.org>?='],
  ['a b=c?d_eü', '=?utf-8?q?a_b=3Dc=3Fd=5Fe=C3=BC?='],
  ['one\r\nBcc: two@x', '=?utf-8?q?one=0D=0ABcc:_two@x?='],
  ['\u007f', '=?utf-8?q?=7F?='],
  ['\ud800', '=?utf-8?q?=EF=BF=BD?='],
  [`${'a'.repeat(62)}é`, `=?utf-8?q?${'a'.repeat(62)}?= =?utf-8?q?=C3=A9?=`],
  [`${'a'.repeat(57)}é`, `=?utf-8?q?${'a'.repeat(57)}=C3=A9?=`],
  ['😀'.repeat(6), `=?utf-8?q?${'=F0=9F=98=80'.repeat(5)}?= =?utf-8?q?=F0=9F=98=80?=`],
])('%j', (text, expected) => {
  expect(encodeHeaderText(text)).toBe(expected)
  for (const word of encodeHeaderText(text).split(' ')) expect(word.length).toBeLessThanOrEqual(75)
})

test.each([
  ['Überwachung <a@x>', '=?utf-8?q?=C3=9Cberwachung?= <a@x>'],
  ['"Müller, J." <j@x>,Ö<o@x>, B <b@x>', '=?utf-8?q?M=C3=BCller=2C_J=2E?= <j@x>, =?utf-8?q?=C3=96?= <o@x>, B <b@x>'],
  ['Büro: a@x (Jö);', '=?utf-8?q?B=C3=BCro?= : a@x ( =?utf-8?q?J=C3=B6?= );'],
  ['Ö (ä) <ö@x>\n', '=?utf-8?q?=C3=96_=28=C3=A4=29?= <ö@x>'],
  ['Überwachung (prod) <a@x>', '=?utf-8?q?=C3=9Cberwachung_=28prod=29?= <a@x>'],
  ['Ops (Büro) 1 <a@x>, Ops (day) <b@x>', '=?utf-8?q?Ops_=28B=C3=BCro=29_1?= <a@x>, Ops (day) <b@x>'],
  ['Empfänger', '=?utf-8?q?Empf=C3=A4nger?='],
  ['a@x\r\nBcc: b@x', '=?utf-8?q?a@x=0D=0ABcc:_b@x?='],
  ['a@x (\r\nBcc: b@x)', 'a@x ( =?utf-8?q?=0D=0ABcc=3A_b=40x?= )'],
])('the addresses %j', (text, expected) => {
  expect(encodeAddressHeader(text)).toBe(expected)
})
