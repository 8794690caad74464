// Recognizes Tocsin's other files when they are checked as a main file, where each of their keys would be an error.

import { overlayFile } from '../../alerting/config/overlay/overlay-schema.ts'
import { partFile } from '../../alerting/config/parts/part-schema.ts'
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
  if (isOverlay(file, text)) {
    const hint = `Check it with its main file: tocsin check-config alertmanager.yml --config.overlay=${file}`
    const otherwise = mayBePart(text) ? ' (without that flag, if it is a part that the main file includes)' : ''
    return fileProblem(file, 'this file has no route, and looks like an overlay', hint + otherwise)
  }
  if (!mayBePart(text)) return undefined
  const hint = 'Check the main file that includes it: tocsin check-config alertmanager.yml'
  return fileProblem(file, 'this file has no route, and looks like a part of a configuration', hint)
}

/** Looks only at the top-level keys, so that a part with mistakes is recognized too. */
function mayBePart(text: string): boolean {
  const { root } = readYaml(text)
  if (root?.kind !== 'mapping') return false
  const values = new Map(root.entries.map(({ key, value }) => [key.kind === 'scalar' ? key.text : '', value]))
  if (['route', 'global', 'include'].some((key) => values.has(key))) return false
  if (values.has('routes')) return values.get('routes')?.kind === 'sequence'
  // With receivers, it is more likely a main file that lacks its route.
  return values.size > 0 && values.keys().every((key) => key !== 'receivers' && Object.hasOwn(partFile.members, key))
}

/** Whether a text has a section that only the file of --web.config.file has, and no route. */
export function isWebConfig(text: string): boolean {
  const hasKey = (names: string): boolean => new RegExp(`^["']?(?:${names})["']? *:`, 'm').test(text)
  return hasKey('tls_server_config|http_server_config|basic_auth_\\w+|tocsin') && !hasKey('route|receivers')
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
