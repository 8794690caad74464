// The markups of services. In each of them, a label or an annotation is shown as it was written: it makes no mention,
// no formatting, and no link that hides its address. Where a markup has no escape for a sign, the word becomes a code
// span. The functions are pure.

import { type Link, percentEncoded } from './links.ts'

export interface Markup {
  /** Takes one line of a label or an annotation. */
  readonly escape: (line: string) => string
  /** Takes a text that is escaped. */
  readonly bold: (text: string) => string
  readonly link: (link: Readonly<Record<keyof Link, string>>) => string
  readonly linkSeparator: string
  readonly lineBreak: string
  readonly isHtml?: boolean
  /** How many characters a text should have at most, whatever the service would take. */
  readonly room?: number
}

type Rewrite = (text: string) => string

const same: Rewrite = (text) => text
const codeSpan: Rewrite = (text) => `\`${text}\``
const backslashed: Rewrite = (sign) => `\\${sign}`

const entities: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' }
const entityOf: Rewrite = (sign) => entities[sign] ?? `&#${sign.charCodeAt(0)};`

/** Escapes a text for HTML, also for an attribute in double quotes. */
export function escapeHtml(text: string): string {
  return text.replace(/[&<>"]/g, entityOf)
}

/** Punctuation at its end belongs to the sentence, but a parenthesis to the URL if that has opened one. */
export const webAddress = /https?:\/\/(?:[^\s<>"`(]*\([^\s<>"`]*[^\s<>"`.,:;!?'\]]|[^\s<>"`]*[^\s<>"`.,:;!?')\]])/

/** Not the `@` in a mail address, though Discord takes even that for a mention of everyone. */
const mention = /(?<![a-z\d])@\w[\w.@-]*|@(?:everyone|here)\b/
const emoji = /(?<!\w):[\w+-]+:/

/**
 * Returns a function that rewrites what each pattern finds. At one place, the first pattern wins. The patterns have no
 * capturing groups.
 */
function rewriting(...rules: readonly (readonly [RegExp, Rewrite])[]): Rewrite {
  const any = new RegExp(rules.map(([{ source }]) => `(${source})`).join('|'), 'gi')
  return (line) => line.replace(any, (found, ...groups) => rules[groups.indexOf(found)]?.[1](found) ?? found)
}

/** Returns a function that puts each word with one of the `signs` into a code span. The signs in a URL do not count. */
function withCodeSpans({ signs, text, url }: { signs: RegExp; text: Rewrite; url: Rewrite }): Rewrite {
  const escapeWord = (word: string, index: number): string => {
    const { 0: address = '', index: start = word.length } = webAddress.exec(word) ?? {}
    const before = word.slice(0, start)
    const after = word.slice(start + address.length)
    if (signs.test(`${index === 0 ? '' : ' '}${before}${address && 'u-'}${after}`)) return codeSpan(text(word))
    return text(before) + (address && url(address)) + text(after)
  }
  return (line) => (signs.test(line) || line.includes('://') ? line.replace(/[^\s`]+/g, escapeWord) : text(line))
}

/** Returns a URL without signs that would end a link in a markup. The brackets around an IPv6 address have to stay. */
function encodedUrl(url: string): string {
  const [start = ''] = /^https?:\/\/\[[\da-f:.]+\]/i.exec(url) ?? []
  return start + url.slice(start.length).replace(/[^\w#$%&+,./:;=?~-]+/gu, percentEncoded)
}

/** Returns a markup without formatting, in which a link shows its address. */
function unformatted(escapeLine: Rewrite): Markup {
  return {
    escape: escapeLine,
    bold: same,
    link: ({ text, url }) => escapeLine(`${text}: ${url}`),
    linkSeparator: '\n',
    lineBreak: '\n',
  }
}

/**
 * For a service whose markup is unknown. Only the sign that would begin a mention or a disguised link is replaced by a
 * similar one.
 */
const defused = rewriting(
  [webAddress, (url) => url.replace(/\]\(|@(?=everyone|here|channel|all\b|room)/gi, percentEncoded)],
  [mention, (name) => name.replaceAll('@', '＠')],
  [/<(?=[!@#]\w|users\/|at?\s|[a-z][\w+.-]{0,30}:[^\s<>]*\||www\.)/, () => '‹'],
  [/(?<=\])\(/, () => '（'],
  [/(?<=^ *\[[^\]]{1,100}\]):(?= *<?(?:[a-z]|$))/, () => '：'],
)

function markdown(escapeLine: Rewrite, star: '*' | '**'): Markup {
  return {
    escape: escapeLine,
    bold: (text) => star + text + star,
    link: ({ text, url }) => `[${text}](${encodedUrl(url)})`,
    linkSeparator: ' · ',
    lineBreak: '\n',
  }
}

const html: Markup = {
  escape: escapeHtml,
  bold: (text) => `<b>${text}</b>`,
  link: ({ text, url }) => `<a href="${escapeHtml(url)}">${text}</a>`,
  linkSeparator: ' · ',
  lineBreak: '<br>\n',
  isHtml: true,
}

const markdownSign = /[\\`*~|[\]]|(?<![a-z\d])_|_(?![a-z\d])|(?<=^ {0,9})[#+=-]|(?<=^ {0,9}\d{1,9})[.)](?= |$)/
const mentionOrEmoji = new RegExp(`(?:${mention.source}|${emoji.source})+`)

/**
 * Services look for `<…>` before they parse Markdown, so a backslash would not escape it. Markdown drops an
 * indentation. Mattermost's parser shows the escapes of `=`, and of a backslash before a letter (mattermost/marked,
 * lib/marked.js).
 */
const commonMarkRules: readonly (readonly [RegExp, Rewrite])[] = [
  [/[<>\\]|&(?=#?\w+;)|^[ \t]|(?<=^ {0,9})=/, entityOf],
  [markdownSign, backslashed],
]
const escapeCommonMark = rewriting(...commonMarkRules)

/** A service would take the escapes in a bare URL for a part of it. */
function commonMarkUrl(url: string): string {
  const escaped = escapeCommonMark(url)
  return escaped === url && !url.includes('@') ? url : `[${escaped.replaceAll('@', entityOf)}](${encodedUrl(url)})`
}

const escapeSlack: Rewrite = (text) => text.replace(/[&<>]/g, entityOf)
const slackWords = withCodeSpans({
  signs: new RegExp(`(?<![a-z\\d])[*_~](?!\\s|$)|[^a-z\\d\\s][*_~]$|:[\\w+-]+:|^>|${mention.source}`, 'i'),
  text: escapeSlack,
  url: (url) => (url.includes('|') ? `<${escapeSlack(encodedUrl(url))}|${escapeSlack(url)}>` : `<${escapeSlack(url)}>`),
})

const rocketchatWords = withCodeSpans({
  signs: /[*~\\[@]|(?<![a-z\d])[_#]|_(?![a-z\d])|:[\w+-]+:|<\S|\|\||\$\$/i,
  text: same,
  url: (url) => (/^[\w#%&+,./:=?~-]+$/.test(url) ? url : `${codeSpan(url)} [Open](${encodedUrl(url)})`),
})

const wecomWords = withCodeSpans({ signs: /\*|(?<![a-z\d])[_~]|<\S|^[#>]/i, text: same, url: same })

/** Telegram drops a link whose host has no dot (tdlib, LinkManager::check_link), and finds no mentions in code. */
function telegram(base: Markup, { signs, code }: { signs: readonly [RegExp, Rewrite]; code: Rewrite }): Markup {
  const escapeLine = rewriting([webAddress, rewriting(signs)], [mention, code], signs)
  const link: Markup['link'] = (each) =>
    /^https?:\/\/[^/?#]*[.[]/i.test(each.url) ? base.link(each) : unformatted(escapeLine).link(each)
  return { ...base, escape: escapeLine, link, lineBreak: '\n' }
}

export const markups = {
  plain: unformatted(same),
  /** With its title, the text takes three parts at most. */
  sms: { ...unformatted(same), room: 340 },
  /** Plain text for a service that may find markup in it, such as the unknown one behind a webhook. */
  inert: unformatted(defused),
  inertHtml: { ...html, escape: (line) => escapeHtml(defused(line)) },
  html,
  /** Pushover keeps the line breaks of HTML. */
  pushoverHtml: { ...html, lineBreak: '\n' },
  /** Opsgenie finds tags in a description, but its other channels show entities as they are. */
  opsgenie: unformatted((line) => line.replace(/<(?=[a-z/!])/gi, entityOf)),
  /** Mattermost and Webex. */
  commonMark: {
    ...markdown(
      rewriting(
        [webAddress, commonMarkUrl],
        [/\bwww\.[^\s`<>_*~]{0,200}[_*~][^\s`<>]*/, codeSpan],
        [mentionOrEmoji, codeSpan],
        ...commonMarkRules,
      ),
      '**',
    ),
    lineBreak: '  \n',
  },
  /**
   * A card has no code spans, and its text cannot mention anyone. `{{` begins a function, and a single line break is a
   * space.
   */
  teams: {
    ...markdown(rewriting([webAddress, commonMarkUrl], [/(?<=\{)\{/, backslashed], ...commonMarkRules), '**'),
    lineBreak: '\n\n',
  },
  discord: markdown(
    rewriting(
      [webAddress, (url) => `<${url.replace(/@(?=everyone|here)/g, percentEncoded)}>`],
      [new RegExp(`(?:<@[!&]?\\d+>|@(?:everyone|here)|${emoji.source})+`), codeSpan],
      [/<|(?<=^ {0,9})>|_/, backslashed],
      [markdownSign, backslashed],
    ),
    '**',
  ),
  /** Only a block of code can contain a backtick, and nothing three of them. */
  slack: {
    ...markdown(
      (line) =>
        line.includes('`') ? `\`\`\` ${escapeSlack(line).replace(/``(?=`)/g, '$&\u200b')} \`\`\`` : slackWords(line),
      '*',
    ),
    link: ({ text, url }) => `<${escapeSlack(encodedUrl(url))}|${text}>`,
  },
  /** The fields of Slack in which only `<…>` is markup, such as a title. */
  slackField: unformatted((line) => escapeSlack(line).replace(/@(?=everyone|here|channel)/gi, '＠')),
  /** After a space, no sign begins a list or a quotation. */
  rocketchat: markdown(
    (line) =>
      line
        .split('`')
        .map(rocketchatWords)
        .join('\\`')
        .replace(/^(?=[>-]|\d+\. )/, ' '),
    '*',
  ),
  /** WeCom finds mentions even in code. */
  wecom: markdown((line) => (line.includes('`') ? `\`\` ${defused(line)} \`\`` : wecomWords(defused(line))), '**'),
  telegramHtml: telegram(html, { signs: [/[&<>"]/, entityOf], code: (name) => `<code>${name}</code>` }),
  /** Nothing can be escaped inside a bold text there, and a backslash cannot stand before a code span. */
  telegramMarkdown: {
    ...telegram(markdown(same, '*'), { signs: [/[_*`[]|(?<!\\)\\+(?=@\w)/, legacyTelegramSign], code: codeSpan }),
    bold: same,
  },
  telegramMarkdownV2: telegram(markdown(same, '*'), {
    signs: [/[\\_*[\]()~`>#+=|{}.!-]/, backslashed],
    code: codeSpan,
  }),
  /** Two backslashes are a line break there, and `(x)` is an icon. */
  jiraWiki: {
    ...markdown(
      rewriting(
        [webAddress, jiraUrl],
        [/\\|&(?=#?\w+;)/, entityOf],
        [/[*?^~{}[\]|!]|(?<![a-z\d])[_+-]|^#|(?<=^(?:h\d|bq))\.|\((?=(?:[a-z/]|on|off)\))/, backslashed],
      ),
      '*',
    ),
    link: ({ text, url }) => `[${text}|${encodedUrl(url)}]`,
  },
} as const satisfies Readonly<Record<string, Markup>>

/** A link cannot contain the brackets of an IPv6 address. */
function jiraUrl(url: string): string {
  const label = url.replace(/[[\]|\\{}]/g, entityOf)
  if (label === url) return `[${url}]`
  const shown = label.replace(/[*?^~!_+-]/g, entityOf)
  return url.includes('//[') ? shown : `[${shown}|${encodedUrl(url)}]`
}

function legacyTelegramSign(sign: string): string {
  return sign.startsWith('\\') ? codeSpan(sign) : backslashed(sign)
}

/**
 * Returns the markup for a message that replaces one which the service has refused: short, and with nothing but
 * escapes.
 */
export function shortAndPlain(markup: Markup): Markup {
  const { escape: escapeLine, lineBreak } = markup
  return { ...markup, ...unformatted(escapeLine), lineBreak, linkSeparator: lineBreak, room: markups.sms.room }
}
