// The types of <script> elements that contain JavaScript or JSON. The table is that of Go's html/template.

/**
 * Tests whether a <script> of this type contains JavaScript or JSON. Elements with other types contain data for the
 * page.
 */
export function isScriptType(type: string): boolean {
  const name = type.replace(/;.*/s, '').trim().toLowerCase()
  return scriptTypes.has(name)
}

const scriptTypes: ReadonlySet<string> = new Set([
  '',
  'module',
  'application/ecmascript',
  'application/javascript',
  'application/json',
  'application/ld+json',
  'application/x-ecmascript',
  'application/x-javascript',
  'text/ecmascript',
  'text/javascript',
  'text/javascript1.0',
  'text/javascript1.1',
  'text/javascript1.2',
  'text/javascript1.3',
  'text/javascript1.4',
  'text/javascript1.5',
  'text/jscript',
  'text/livescript',
  'text/x-ecmascript',
  'text/x-javascript',
])
