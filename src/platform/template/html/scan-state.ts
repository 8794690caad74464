// Where in an HTML document the output is. This decides how the next value is escaped.

type TagMode = 'tag' | 'name' | 'name and space' | 'equals' | 'equals and space'
type ValueMode = 'plain' | 'url' | 'srcset' | 'script type' | 'meta' | 'meta url'
type CssMode = 'css' | 'css string' | 'css url' | 'css /*' | 'css //'
type ScriptMode = 'js' | 'js string' | 'js template' | 'js regexp' | 'js class' | 'js /*' | 'js //'

/** 'text only' is the content of <title> and <textarea>. The modes in a tag are named after what was read last. */
export type Mode = 'text' | 'text only' | 'comment' | TagMode | ValueMode | CssMode | ScriptMode

export interface ScanState {
  readonly mode: Mode
  /** The element whose start tag or content is being read, if it has rules of its own. Otherwise ''. */
  readonly element: string
  /** The mode in which the value of the current attribute begins. */
  readonly valueMode: Mode
  /** In an attribute's value, its quote, or '' if it has none. Otherwise undefined. */
  readonly quote: string | undefined
  /** The character that ends the current string or `url(`, in a script or a style. */
  readonly closer: string
  /** How far the template's own text has written the current URL. A fragment counts as a query. */
  readonly url: 'empty' | 'path' | 'query'
  /**
   * The `url` with which a string in CSS begins. As in Alertmanager, it continues from the last string or URL that an
   * action interrupted: after `"Team {{ .A }}"`, the value in `"{{ .B }}"` may contain a colon.
   */
  readonly carriedUrl: ScanState['url']
  /** Whether a slash in a script would divide. Otherwise, it begins a regular expression. */
  readonly followsOperand: boolean
  /** What is open within a script's template literals: `$` for each substitution, and `{` for each other brace. */
  readonly braces: string
}

/** The state at the start of a document, and between its elements. */
export const inText: ScanState = {
  mode: 'text',
  element: '',
  valueMode: 'plain',
  quote: undefined,
  closer: '',
  url: 'empty',
  carriedUrl: 'empty',
  followsOperand: false,
  braces: '',
}

/** Returns the state in and after a printed value. For example, a value after `width=` is one without quotes. */
export function stateOfValue(state: ScanState): ScanState {
  const { mode, valueMode } = state
  if (mode === 'equals' || mode === 'equals and space') return stateOfValue({ ...state, mode: valueMode, quote: '' })
  if (mode === 'tag' || mode === 'name and space') return { ...state, mode: 'name', valueMode: 'plain' }
  return mode === 'js' ? { ...state, followsOperand: true } : state
}
