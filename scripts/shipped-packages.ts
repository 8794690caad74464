// Plugins of the server's build, which patch some packages and copy files of others. docs/HAZARDS.md lists what they
// assume.

import { cpSync } from 'node:fs'
import type { Plugin } from 'vite'

/** A replacement in the source of a package. */
interface Adaptation {
  /** Below node_modules. */
  readonly file: string
  readonly from: string
  readonly to: string
}

const adaptations: readonly Adaptation[] = [
  // It takes a native library for checksums if one happens to be installed. Tests are to run what users get.
  { file: '@platformatic/kafka/dist/protocol/crc32c.js', from: "require('@node-rs/crc32')", to: 'null' },
  // These two send the host as the name of a server, and have no option for the rules of `serverNameOption`. The
  // certificate is checked for `host` all the same.
  {
    file: '@platformatic/kafka/dist/network/connection.js',
    from: 'connectionOptions.servername = host;',
    to: "connectionOptions.servername = host.replace(/[.]$/, '');",
  },
  {
    file: '@grpc/grpc-js/build/src/channel-credentials.js',
    from: 'connectionOptions.servername = remoteHost;',
    to: "if (require('net').isIP(remoteHost) === 0) connectionOptions.servername = remoteHost.replace(/[.]$/, '');",
  },
  // A shell script behind socat may look for Go's spelling, read no body, and still answer 200.
  { file: 'undici/lib/dispatcher/client-h1.js', from: '}content-length: ', to: '}Content-Length: ' },
]

/** Applies `adaptations`. The build fails if a file no longer has the text to replace. */
export function adaptPackages(): Plugin {
  return {
    name: 'adapt-packages',
    transform(code, id) {
      let adapted = code
      for (const { file, from, to } of adaptations.filter(({ file }) => id.endsWith(`/node_modules/${file}`))) {
        if (!adapted.includes(from)) this.error(`${file} no longer has: ${from}`)
        adapted = adapted.replaceAll(from, to)
      }
      return adapted === code ? undefined : { code: adapted, map: null }
    },
  }
}

/**
 * Ships the tables of Chinese, Japanese and Korean encodings as a file, which `@exodus/bytes` reads when a response
 * first needs it. Inside the bundle, they would be in the memory of every thread.
 */
export function copyEncodingTables(): Plugin {
  const name = 'multi-byte.encodings.json'
  return {
    name: 'copy-encoding-tables',
    enforce: 'pre',
    resolveId: (source) => (source === `./${name}` ? { id: source, external: true } : undefined),
    writeBundle({ dir }) {
      cpSync(new URL(`../node_modules/@exodus/bytes/fallback/${name}`, import.meta.url), `${dir}/${name}`)
    },
  }
}
