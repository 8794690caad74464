// Builds the server into dist/: one file with most packages bundled, and chunks that are loaded on demand. That makes
// the start fast, and an installation needs no other packages. With `--mode worker` it builds what worker threads run,
// which shares no file with the main thread: each of them loads only what it needs. The format is CommonJS, because an
// ES module that imports from `node:` makes Node.js initialize all of the module's exports, such as fetch.

import { fileURLToPath } from 'node:url'
import { defineConfig, type Plugin } from 'vite'
import manifest from './package.json' with { type: 'json' }
import { adaptPackages, copyEncodingTables } from './scripts/shipped-packages.ts'

export default defineConfig(({ mode }) => ({
  publicDir: false,
  plugins: [
    addManifest(),
    loadOnFirstUse(['node:https', 'node:http2', 'semver']),
    escapeNonAscii(),
    adaptPackages(),
    copyEncodingTables(),
  ],
  resolve: {
    alias: {
      // Its build for Node.js reads an environment variable for each token, and prints the token if that is set.
      yaml: packageFile('yaml/browser/index.js'),
      // Its main entry reads Kafka's WebAssembly from a file beside it.
      '@platformatic/wasm-utils': packageFile('@platformatic/wasm-utils/dist/bundled.js'),
      // Its ES module loads gRPC with `createRequire`, which the bundler does not follow.
      '@opentelemetry/otlp-grpc-exporter-base': packageFile('@opentelemetry/otlp-grpc-exporter-base/dist/index.cjs'),
    },
  },
  ssr: {
    noExternal: true,
    external: [
      // grpc-js requires it only for its own diagnostics and for load reports.
      '@grpc/proto-loader',
      // fastify requires these only for features that we do not use: schemas, logging and injected requests.
      '@fastify/ajv-compiler',
      '@fastify/fast-json-stringify-compiler',
      'light-my-request',
      'pino',
    ],
  },
  build: {
    ssr: isWorker(mode) ? `src/${mode}.ts` : 'src/main.ts',
    outDir: 'dist',
    emptyOutDir: false,
    target: 'node26',
    sourcemap: true,
    // Keeps the names of functions in stack traces.
    minify: false,
    reportCompressedSize: false,
    license: { fileName: `licenses/${isWorker(mode) ? mode : 'main'}.md` },
    // All files are directly in dist/: package-files.ts relies on that.
    rolldownOptions: {
      // KubeConfig imports an index with a client for every API of Kubernetes, but uses only two small files of it.
      treeshake: { moduleSideEffects: [{ test: /client-node[\\/]dist[\\/]gen[\\/]/, sideEffects: false }] },
      output: {
        format: 'cjs',
        entryFileNames: '[name].js',
        // The chunks of the builds must not replace each other.
        chunkFileNames: isWorker(mode) ? `${mode}-[name].js` : '[name].js',
        codeSplitting: isWorker(mode) ? mode === 'worker' : { groups: chunks },
        // Comments would only make the file larger, which every start reads.
        comments: { legal: true, annotation: false, jsdoc: false },
      },
    },
  },
}))

/**
 * The chunks that the start loads, each with all modules that it imports and that no chunk before it has. Rolldown
 * would otherwise make a chunk for each set of modules that two others share, and every start would read twenty files.
 */
const chunks = [
  // What every command needs. It is small, so commands that ask a server start fast.
  { name: 'program', test: /src[\\/]program\.ts$/, priority: 4 },
  // A command that finds a file with defaults for its flags needs this, but not the schema of configurations.
  { name: 'yaml', test: /node_modules[\\/]yaml[\\/]/, priority: 4 },
  // Its thread starts while the other chunks of the server are being loaded.
  { name: 'disk-thread', test: /sqlite[\\/]disk-thread\.ts$/, priority: 3 },
  // What the server shares with the commands that read configurations.
  { name: 'configuration', test: /alerting[\\/]config[\\/]load-config\.ts$/, priority: 2 },
  { name: 'server', test: /src[\\/]app[\\/]serve\.ts$/, priority: 1 },
  // Not loaded by the start, but otherwise divided into files with names such as dist.js.
  { name: 'otlp-exporter', test: /features[\\/]tracing[\\/]otlp-exporter\.ts$/, priority: 0 },
  // The client imports each version of each request on demand, which would make about 270 files.
  { name: 'kafka-client', test: /@platformatic[\\/]kafka[\\/]/, priority: 0 },
]

/** Returns the absolute path of a file below node_modules. */
function packageFile(path: string): string {
  return fileURLToPath(new URL(`node_modules/${path}`, import.meta.url))
}

/** Whether the mode is the name of an entry point of workers. */
function isWorker(mode: string): boolean {
  return mode === 'worker' || mode === 'disk-worker' || mode === 'simulation-worker'
}

/** Adds a package.json that overrides `"type": "module"` of the package, and has the version that was built. */
function addManifest(): Plugin {
  return {
    name: 'add-manifest',
    generateBundle() {
      const source = `{ "type": "commonjs", "version": "${manifest.version}" }\n`
      this.emitFile({ type: 'asset', fileName: 'package.json', source })
    },
  }
}

/**
 * Defers loading these modules until a property of them is read. Packages require them at their start, and most
 * processes never use them.
 */
function loadOnFirstUse(modules: readonly string[]): Plugin {
  const prefix = '\0deferred:'
  return {
    name: 'load-on-first-use',
    enforce: 'pre',
    resolveId: (source, importer) =>
      modules.includes(source) && importer?.includes('/node_modules/') ? prefix + source : undefined,
    load: (id) =>
      id.startsWith(prefix)
        ? `module.exports = new Proxy({}, { get: (_, name) => require('${id.slice(prefix.length)}')[name] })`
        : undefined,
  }
}

/**
 * V8 stores a source file with any character beyond Latin-1 in two bytes per character, so such characters are written
 * as escapes.
 */
function escapeNonAscii(): Plugin {
  const escaped = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`
  return {
    name: 'escape-non-ascii',
    generateBundle(_, bundle) {
      for (const file of Object.values(bundle)) {
        if (file.type === 'chunk') file.code = file.code.replace(/[\u0080-\uffff]/g, escaped)
      }
    },
  }
}
