// Where Lingui finds the messages of the web page, and how it writes the catalogues. See docs/architecture/web-page.md.

import { defineConfig } from '@lingui/conf'
import { formatter } from '@lingui/format-po'
import { createSwcExtractor } from '@lingui/native-tools'

export default defineConfig({
  sourceLocale: 'en',
  locales: ['en', 'zh-CN'],
  catalogs: [
    {
      path: '<rootDir>/src/ui/i18n/catalogues/{locale}',
      include: [
        '<rootDir>/src/ui',
        '<rootDir>/src/features/*/*-text.ts',
        '<rootDir>/src/features/history/timeline/timeline-text.ts',
        '<rootDir>/src/model/labels/name-summary.ts',
        '<rootDir>/src/model/silence-names.ts',
        '<rootDir>/src/model/matchers/typed-matchers.ts',
      ],
      exclude: ['**/*.test.ts'],
    },
  ],
  // Tests run the texts that the page shares with the server as the server does.
  macro: { corePackage: ['@lingui/core/macro', ...(process.env.VITEST ? [] : ['#translate'])] },
  // Sorted messages without references to the code change only when a text changes, so branches rarely conflict.
  orderBy: 'message',
  format: formatter({ origins: false, printPlaceholdersInComments: false, foldLength: 0 }),
  extractors: [createSwcExtractor()],
  runtimeConfigModule: { i18n: ['#i18n', 'i18n'], Trans: ['#i18n', 'Trans'] },
})
