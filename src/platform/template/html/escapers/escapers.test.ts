import { describe, expect, test } from 'vitest'
import { complexType, Scalar } from '../../../../formats/go/value/value.ts'
import { Budget } from '../../budget.ts'
import { htmlType, urlType } from '../../functions/text-functions.ts'
import { asCssValue, inCssString } from './css.ts'
import type { Escaper } from './escaper.ts'
import { asExpression, inRegexp, inScriptString, inTemplateLiteral } from './js.ts'
import { asName, inElement, inQuotes, inTextOnly, withoutQuotes } from './markup.ts'
import { inPath, inQuery, inSrcset, withSafeScheme } from './url.ts'

/** A text, the expected result, and as what the text is trusted. */
type Row = readonly [text: string, escaped: string, trusted?: 'html' | 'url']

const ascii = '\0\t\n\v\f\r !"#$%&\'()*+,-./0:;<=>?@A[\\]^_`a{|}~\u007f\u00a0\u2028\ufdd0\ufeff😀'

function table(name: string, escaper: Escaper, rows: readonly Row[]): void {
  describe(name, () => {
    for (const [text, escaped, trusted] of rows) {
      test(JSON.stringify(text), () => {
        const value = trusted ? new Scalar(trusted === 'html' ? htmlType : urlType, text) : text
        expect(escaper(value, Budget.forData(0))).toBe(escaped)
      })
    }
  })
}

table('inElement', inElement, [
  ['', ''],
  ['plain ä', 'plain ä'],
  ['<b title="x">O\'R & 1+1</b>', '&lt;b title=&#34;x&#34;&gt;O&#39;R &amp; 1&#43;1&lt;/b&gt;'],
  ['&amp; \0', '&amp;amp; \ufffd'],
  ['<b>', '<b>', 'html'],
  ['<b>', '&lt;b&gt;', 'url'],
])

table('inQuotes', inQuotes, [
  ['a "b" `c`', 'a &#34;b&#34; `c`'],
  ['<b>a</b> &lt; "b"', 'a &lt; &#34;b&#34;', 'html'],
  ['1 < 2', '1 &lt; 2', 'html'],
  ['a<!-- b -->c<script>d</script>e', 'ace', 'html'],
  ['<p title="a>b" x=\'c>d\' y=e>f', 'f', 'html'],
  ['<p title="a', '', 'html'],
  ['see <a href=/x?a=b>this</a> now', 'see this now', 'html'],
  ['<script type="text/x">a</script>b', 'b', 'html'],
  ['a <b', 'a &lt;b', 'html'],
  ['<script>"</script>a', 'a', 'html'],
])

table('inTextOnly', inTextOnly, [
  ['</title>&', '&lt;/title&gt;&amp;'],
  ['<b>&amp;', '&lt;b&gt;&amp;', 'html'],
])

table('withoutQuotes', withoutQuotes, [
  ['', 'ZgotmplZ'],
  ['', 'ZgotmplZ', 'html'],
  ['a b=c`d', 'a&#32;b&#61;c&#96;d'],
  ['\0\t\n\v\f\r', '&#xfffd;&#9;&#10;&#11;&#12;&#13;'],
  ['\ufdd0\ufffe\udcff😀', '&#xfdd0;&#xfffe;&#xfffd;😀'],
  ['<i>a b</i>&amp;', 'a&#32;b&amp;', 'html'],
])

table('asName', asName, [
  ['title', 'title'],
  ['TITLE', 'title'],
  ['', 'ZgotmplZ'],
  ['href', 'ZgotmplZ'],
  ['onclick', 'ZgotmplZ'],
  ['style', 'ZgotmplZ'],
  ['data-x', 'ZgotmplZ'],
  ['a b', 'ZgotmplZ'],
])

table('inCssString', inCssString, [
  ['', ''],
  ['a(b)', 'a\\28 b\\29 '],
  ['a(g)x', 'a\\28g\\29x'],
  ['"\n1', '\\22 \\a 1'],
  ['</style>', '\\3c\\2fstyle\\3e '],
  ['a\\b', 'a\\\\b'],
  [
    ascii,
    '\\0 \\9 \\a\v\\c \\d  !\\22#$%\\26\\27\\28\\29*\\2b,-.\\2f 0\\3a\\3b\\3c=\\3e?@A[\\\\]^_`a\\7b|\\7d~\u007f\u00a0\u2028\ufdd0\ufeff😀',
  ],
])

table('asCssValue', asCssValue, [
  ['', ''],
  ['#fff', '#fff'],
  ['10px solid', '10px solid'],
  ['50%', '50%'],
  ['-0.5em', '-0.5em'],
  ['a--b', 'ZgotmplZ'],
  ['url(x)', 'ZgotmplZ'],
  ['a;b', 'ZgotmplZ'],
  ['<img src=x', 'ZgotmplZ'],
  ['a>b', 'ZgotmplZ'],
  ['\\3c b', 'ZgotmplZ'],
  ['exPRession', 'ZgotmplZ'],
  ['e\\78pression', 'ZgotmplZ'],
  ['-moz-binding', 'ZgotmplZ'],
  ['\\72 ed', 'red'],
])

table('inScriptString', inScriptString, [
  ['', ''],
  ['</script>', '\\u003c\\/script\\u003e'],
  ['a\\b', 'a\\\\b'],
  [
    ascii,
    '\\u0000\\t\\n\\u000b\\f\\r !\\u0022#$%\\u0026\\u0027()*\\u002b,-.\\/0:;\\u003c=\\u003e?@A[\\\\]^_\\u0060a{|}~\u007f\u00a0\\u2028\ufdd0\ufeff😀',
  ],
])

table('inTemplateLiteral', inTemplateLiteral, [
  // biome-ignore lint/suspicious/noTemplateCurlyInString: the placeholder is the text to escape
  ['${a}`', '\\u0024\\u007ba\\u007d\\u0060'],
])

table('inRegexp', inRegexp, [
  ['', '(?:)'],
  ['a.b*/c', 'a\\.b\\*\\/c'],
  [
    ascii,
    '\\u0000\\t\\n\\u000b\\f\\r !\\u0022#\\$%\\u0026\\u0027\\(\\)\\*\\u002b,\\-\\.\\/0:;\\u003c=\\u003e\\?@A\\[\\\\\\]\\^_`a\\{\\|\\}~\u007f\u00a0\\u2028\ufdd0\ufeff😀',
  ],
])

table('withSafeScheme', withSafeScheme, [
  ['/x', '/x'],
  ['', ''],
  ['HTTP://x', 'HTTP://x'],
  ['httpſ:x', 'httpſ:x'],
  ['mailto:x', 'mailto:x'],
  ['javascript:x', '#ZgotmplZ'],
  [' javascript:x', '#ZgotmplZ'],
  ['tel:1', '#ZgotmplZ'],
  ['a/b:c', 'a/b:c'],
  ['javascript:x', 'javascript:x', 'url'],
])

table('inPath', inPath, [
  ['http://h/a b?c=d&e=f#g', 'http://h/a%20b?c=d&e=f#g'],
  ['%41%zz%4', '%41%25zz%254'],
  ["ü'()", '%c3%bc%27%28%29'],
  ['\udcff', '%ff'],
  [
    ascii,
    '%00%09%0a%0b%0c%0d%20!%22#$%25&%27%28%29*+,-./0:;%3c=%3e?@A[%5c]%5e_%60a%7b%7c%7d~%7f%c2%a0%e2%80%a8%ef%b7%90%ef%bb%bf%f0%9f%98%80',
  ],
])

table('inQuery', inQuery, [
  ['a b+c&d=e/%41', 'a%20b%2bc%26d%3de%2f%2541'],
  ['a=b&c d', 'a=b&c%20d', 'url'],
])

table('inSrcset', inSrcset, [
  ['a.png 1x, b c.png 2x', 'a.png 1x,#ZgotmplZ'],
  [' a.png   640w ,javascript:x', ' a.png   640w ,#ZgotmplZ'],
  ['ü.png', '%c3%bc.png'],
  ['a,b c', 'a%2cb%20c', 'url'],
])

test.each([
  [1n, ' 1 '],
  ['a\u2028</script>', '"a\\u2028\\u003c/script\\u003e"'],
  [undefined, ' null '],
  [new Scalar(complexType, { real: 0, imaginary: 1 }), ' /* json: unsupported type: complex128 */null '],
])('asExpression: $1', (value, expected) => {
  expect(asExpression(value, Budget.forData(0))).toBe(expected)
})
