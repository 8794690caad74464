// Shows a part of a template, and its position, for an error message.

import { byteLength } from '../../../formats/go/text/go-string.ts'
import { goQuote } from '../../../formats/go/text/quote.ts'
import type { TemplatePlace } from '../template-error.ts'
import type { Expression, Site, Tree } from './tree.ts'

/** Returns the text of a site with normalized spaces, such as `.Status | toUpper` for `.Status|toUpper`. */
export function excerpt(site: Site): string {
  switch (site.kind) {
    case 'text':
    case 'constant':
      return site.text
    case 'variable':
    case 'function':
      return site.name
    case 'dot':
      return '.'
    case 'path':
      return `${site.origin.kind === 'dot' ? '' : enclosed(site.origin)}.${site.names.join('.')}`
    case 'stage':
      return [site.head, ...site.args].map(enclosed).join(' ')
    case 'pipeline': {
      const stages = site.stages.map(excerpt).join(' | ')
      return site.targets.length === 0 ? stages : `${site.targets.join(', ')} ${site.operator} ${stages}`
    }
    case 'print':
      return `{{${excerpt(site.pipeline)}}}`
    case 'include':
      return `{{template ${goQuote(site.name)}${site.pipeline ? ` ${excerpt(site.pipeline)}` : ''}}}`
    case 'break':
    case 'continue':
      return `{{${site.kind}}}`
  }
}

function enclosed(expression: Expression): string {
  return expression.kind === 'pipeline' ? `(${excerpt(expression)})` : excerpt(expression)
}

/** Returns the line and column of an index in a template's source. */
export function placeOf({ file, source }: Pick<Tree, 'file' | 'source'>, offset: number): Required<TemplatePlace> {
  const lines = source.slice(0, offset).split('\n')
  return { template: file, line: lines.length, column: byteLength(lines.at(-1) ?? '') }
}
