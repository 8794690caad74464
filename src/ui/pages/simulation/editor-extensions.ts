// How CodeMirror behaves and looks as the editor of configurations.

import { autocompletion, type CompletionSource } from '@codemirror/autocomplete'
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands'
import { yaml } from '@codemirror/lang-yaml'
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language'
import { lintGutter } from '@codemirror/lint'
import { EditorState, type Extension } from '@codemirror/state'
import { EditorView, keymap, lineNumbers } from '@codemirror/view'
import { tags } from '@lezer/highlight'
import { t } from '@lingui/core/macro'
import { type ConfigSchema, completionsAfter } from './schema-completion.ts'

/** Tab is not bound, so that it leaves the editor like any other field. */
export function editorExtensions(schema: ConfigSchema): Extension {
  const complete: CompletionSource = (context) => {
    const from = context.matchBefore(/\w+/)?.from ?? context.pos
    if (from === context.pos && !context.explicit) return null
    return { from, options: completionsAfter(context.state.sliceDoc(0, from), schema), validFor: /^\w*$/ }
  }
  return [
    EditorView.cspNonce.of(document.querySelector<HTMLMetaElement>('meta[name="csp-nonce"]')?.content ?? ''),
    EditorView.contentAttributes.of({ 'aria-label': t`Configuration`, tabindex: '0' }),
    EditorState.phrases.of({ Completions: t`Suggestions` }),
    lineNumbers(),
    lintGutter(),
    history(),
    keymap.of([...defaultKeymap, ...historyKeymap]),
    yaml(),
    autocompletion({ override: [complete], icons: false }),
    syntaxHighlighting(
      HighlightStyle.define([
        { tag: tags.propertyName, color: 'var(--link)' },
        { tag: [tags.comment, tags.punctuation], color: 'var(--text-quiet)' },
      ]),
    ),
    EditorView.theme({
      '&': { height: '60vh', border: '1px solid var(--rule-strong)', fontSize: '13px' },
      '&.cm-focused': { outline: '2px solid var(--focus)' },
      '.cm-scroller': { fontFamily: 'var(--mono)' },
      '.cm-content': { caretColor: 'var(--text)' },
      '.cm-gutters': { background: 'var(--paper-raised)', color: 'var(--text-quiet)', borderColor: 'var(--rule)' },
      '.cm-tooltip': { background: 'var(--paper-raised)', borderColor: 'var(--rule-strong)' },
      // On a phone, the description of a key would cover the other suggestions.
      '.cm-completionInfo-left-narrow, .cm-completionInfo-right-narrow': { visibility: 'hidden' },
      '.cm-tooltip-autocomplete ul li[aria-selected]': { background: 'var(--link)', color: 'var(--paper)' },
    }),
  ]
}
