// The Vite plugins that compile the messages of the web page, for the build and for unit tests.

import { fileURLToPath } from 'node:url'
import { getCatalogs } from '@lingui/cli/api'
import { getConfig } from '@lingui/conf'
import { lingui } from '@lingui/vite-plugin'
import type { Plugin } from 'vite'

/** Expands Lingui's macros, compiles the catalogues, and fails a build in which a message is not translated. */
export function translationPlugins(): Plugin[] {
  const runtime = fileURLToPath(new URL('../src/ui/i18n/runtime.tsx', import.meta.url))
  return [
    // `descriptorFields` keeps each English text in the code, because the page loads no English catalogue.
    ...lingui({ macroTransform: { macro: { descriptorFields: 'message' } }, failOnCompileError: true }),
    { name: 'translation-runtime', config: () => ({ resolve: { alias: { '#i18n': runtime } } }) },
    requireTranslations(),
  ]
}

/** Lingui's own `failOnMissing` reads only the catalogues, so it overlooks messages that were never extracted. */
function requireTranslations(): Plugin {
  return {
    name: 'require-translations',
    apply: 'build',
    async buildStart() {
      for (const catalog of await getCatalogs(getConfig())) {
        const used = (await catalog.collect()) ?? this.error('the messages could not be extracted')
        const problems = translationProblems(used, await catalog.readAll())
        if (problems.length > 0)
          this.error(`${problems.join('\n')}\nRun \`npm run messages\`, then edit the files in src/ui/i18n/catalogues.`)
      }
    },
  }
}

type Messages = Readonly<Record<string, { readonly message?: string; readonly translation?: string }>>

/**
 * Returns a line for each message that a catalogue does not translate, or translates with other placeholders.
 * @param used the messages in the code, by id
 * @param catalogues the catalogue of each locale
 */
export function translationProblems(used: Messages, catalogues: Readonly<Record<string, Messages>>): string[] {
  return Object.entries(catalogues).flatMap(([locale, catalogue]) =>
    Object.entries(used).flatMap(([id, { message = id }]) => {
      const translation = catalogue[id]?.translation
      if (!translation) return [`${locale}.po does not translate "${message}"`]
      const isFaithful = placeholdersOf(translation) === placeholdersOf(message)
      return isFaithful ? [] : [`${locale}.po changes the placeholders of "${message}"`]
    }),
  )
}

/**
 * Finds `{name}`, `{name, plural, …}` and tags. The braces after a plural category, as in `one {alert}`, enclose text.
 */
function placeholdersOf(message: string): string {
  const text = message.replace(/([,}] (?:one|other|=\d+) )\{/g, '$1')
  return [...new Set(text.match(/\{\w+(?=[,}])|<\/?\d+\/?>/g))].sort().join()
}
