// What the value of an attribute contains, by the attribute's name. The names are those that Go's html/template knows.

/** An 'unsafe' value is escaped like plain text, but can change how the browser reads the document or sends a form. */
export type AttributeContent = 'plain' | 'url' | 'css' | 'js' | 'srcset' | 'unsafe'

const urlNames = `action archive background cite classid codebase data formaction href icon longdesc manifest poster
  profile usemap xmlns`

const unsafeNames = `accept-charset async challenge charset content crossorigin defer enctype form formenctype
  formmethod formnovalidate http-equiv keytype language method novalidate pattern rel sandbox srcdoc type value`

/** The first pattern that matches a name decides. */
const contents: readonly (readonly [RegExp, AttributeContent])[] = [
  [/^style$/, 'css'],
  [/^on/, 'js'],
  [/^srcset$/, 'srcset'],
  [/^srclang$/, 'plain'],
  [anyOf(unsafeNames), 'unsafe'],
  [anyOf(urlNames), 'url'],
  [/^xmlns:|src|uri|url/, 'url'],
]

/** `data-background` and `v:background` count as `background`. */
const prefix = /^(?:data-|(?!xmlns:)[^:]*:)/

/** Returns the kind of an attribute's value. The name must be in lower case. */
export function attributeContent(name: string): AttributeContent {
  const bareName = name.replace(prefix, '')
  return contents.find(([pattern]) => pattern.test(bareName))?.[1] ?? 'plain'
}

function anyOf(names: string): RegExp {
  return new RegExp(`^(?:${names.replace(/\s+/g, '|')})$`)
}
