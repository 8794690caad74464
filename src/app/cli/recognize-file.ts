// Recognizes Tocsin's other files when they are checked as a main file, where each of their keys would be an error.

import { overlayFile } from '../../alerting/config/overlay/overlay-schema.ts'
import { partFile } from '../../alerting/config/parts/part-schema.ts'
import { viewsFile } from '../../api/page/views-file.ts'
import { ConfigError, fileProblem, type Problem } from '../../platform/schema/config-error.ts'
import { decodeText } from '../../platform/schema/decode-text.ts'
import { readYaml } from '../../platform/schema/yaml/yaml-reader.ts'
import { beginsLikeTest } from './simulation/looks-like-test.ts'

/**
 * Returns a problem that says what the file is, and which command checks it. Undefined if it may be meant as a main
 * file.
 */
export function recognizeFile(file: string, text: string): Problem | undefined {
  if (beginsLikeTest(text))
    return fileProblem(file, 'this is a test file, not a configuration', `Run it with: tocsin test ${file}`)
  const command = 'tocsin check-config alertmanager.yml'
  const asOverlay = isOverlay(file, text) ? `--config.overlay=${file}` : undefined
  if (mayBePart(text)) {
    const otherwise = asOverlay
      ? `If it is an overlay, add ${asOverlay}.`
      : 'Add a route only if this is the main file.'
    const hint = `Check the main file that includes it, as in \`${command}\`. ${otherwise}`
    return fileProblem(file, 'this file has no route, and looks like a part of a configuration', hint)
  }
  if (asOverlay === undefined) return undefined
  const hint = `Check it with its main file: ${command} ${asOverlay}`
  return fileProblem(file, 'this file has no route, and looks like an overlay', hint)
}

/** Looks only at the top-level keys, so that a part with mistakes is recognized too. */
function mayBePart(text: string): boolean {
  const { root } = readYaml(text)
  if (root?.kind !== 'mapping') return false
  const values = new Map(root.entries.map(({ key, value }) => [key.kind === 'scalar' ? key.text : '', value]))
  const routes = values.get('routes')?.kind
  if (routes === 'mapping' || ['route', 'global', 'include'].some((key) => values.has(key))) return false
  return (
    routes === 'sequence' || (values.size > 0 && values.keys().every((key) => Object.hasOwn(partFile.members, key)))
  )
}

/** Whether a text has a section that only the file of --web.config.file has, and no route. */
export function isWebConfig(text: string): boolean {
  const hasKey = (names: string): boolean => new RegExp(`^["']?(?:${names})["']? *:`, 'm').test(text)
  return hasKey('tls_server_config|http_server_config|basic_auth_\\w+|tocsin') && !hasKey('route|receivers')
}

/** Whether a text has a key of the file of --web.views-file, and no route. The web UI exports that file as JSON. */
export function isViewsFile(text: string): boolean {
  const { root } = readYaml(text)
  const keys = root?.kind === 'mapping' ? root.entries.map(({ key }) => (key.kind === 'scalar' ? key.text : '')) : []
  const hasAny = (names: readonly string[]): boolean => keys.some((key) => names.includes(key))
  return hasAny(Object.keys(viewsFile.members)) && !hasAny(['route', 'routes', 'receivers', 'global', 'tests'])
}

function isOverlay(file: string, text: string): boolean {
  // A main file that lacks its route, and has nothing but names of receivers, would be a valid overlay too.
  if (!/^[^#\n]*\b(?!(?:global|receivers|name)\b)\w+["']?:/m.test(text)) return false
  try {
    decodeText(overlayFile, { file, text })
    return true
  } catch (error) {
    if (error instanceof ConfigError) return false
    throw error
  }
}
