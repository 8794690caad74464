// Builds the web page in src/ui into dist/ui, and serves it during development.

import { fileURLToPath } from 'node:url'
import locales from '@react-aria/optimize-locales-plugin'
import react from '@vitejs/plugin-react'
import { defineConfig, type Plugin } from 'vite'
import { translationPlugins } from './scripts/translation-plugins.ts'

export default defineConfig({
  root: 'src/ui',
  // Relative URLs work below any route prefix and behind any proxy.
  base: './',
  // React Aria's translations into other languages would only make the page larger.
  plugins: [locales.vite({ locales: ['en-US', 'zh-CN'] }), translationPlugins(), react(), loadRe2jsOnDemand()],
  build: {
    outDir: '../../dist/ui',
    emptyOutDir: true,
    // The oldest supported browsers. This covers syntax and CSS, and src/ui/loading/polyfills.ts the library.
    target: ['safari16.4', 'ios16.4', 'chrome109', 'firefox115'],
    // The content security policy allows data: URLs only for images.
    assetsInlineLimit: 0,
    // Safari remembers a failed preload until the tab is closed, even across reloads.
    modulePreload: false,
    reportCompressedSize: false,
    // The largest chunks are loaded on demand, and a test limits the size of the first load.
    chunkSizeWarningLimit: 1000,
    // Published with the package, not served.
    license: { fileName: 'THIRD-PARTY-LICENSES.md' },
    rolldownOptions: {
      // On a busy machine, this would warn of slow plugins at the first start.
      checks: { pluginTimings: false },
      output: {
        // Libraries change less often than the page, so browsers can keep them in their cache after an update of
        // Tocsin.
        codeSplitting: {
          groups: [
            { name: 'react', test: /node_modules\/(?:react|react-dom|scheduler)\// },
            // One file for the rest of what the first screen needs loads faster than twenty small ones.
            { name: 'index', tags: ['$initial'] },
          ],
        },
      },
    },
  },
  // scripts/dev.mjs adds the proxy to the API.
  server: { port: 5173 },
})

/** Imports of re2js get a module that loads it when it is needed; only that module gets re2js itself. */
function loadRe2jsOnDemand(): Plugin {
  const substitute = fileURLToPath(new URL('src/ui/regexps/re2js-on-demand.ts', import.meta.url))
  return {
    name: 'load-re2js-on-demand',
    enforce: 'pre',
    resolveId: {
      filter: { id: /^re2js$/ },
      handler: (_source, importer) => (importer === substitute ? undefined : substitute),
    },
  }
}
