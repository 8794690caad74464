// Serves the files of the built web page (dist/ui) from memory. The first request reads all of them, so no requested
// path can lead to another file on disk.

import { randomBytes } from 'node:crypto'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { extname, join, relative, sep } from 'node:path'
import { promisify } from 'node:util'
import { gzip } from 'node:zlib'

/** A response with a file. Its status is 200. */
export interface FileResponse {
  readonly headers: Readonly<Record<string, string>>
  readonly body: Buffer
}

interface PageFile {
  readonly type: string
  readonly body: Buffer
  compressed?: Promise<Buffer>
}

interface BuiltPage {
  readonly index: string
  /** All files except index.html. The key is the path below the route prefix, such as `/assets/index-abc.js`. */
  readonly files: ReadonlyMap<string, PageFile>
}

const compress = promisify(gzip)

const types = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
} as const

/** In bytes. Smaller files are sent uncompressed. */
const minCompressedSize = 1024

/** The placeholder in index.html that each response replaces with a new nonce. */
const noncePlaceholder = 'STYLE-NONCE'

const commonHeaders = {
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'same-origin',
  'cross-origin-resource-policy': 'same-origin',
}

export class PageFiles {
  readonly #directory: string
  #built: BuiltPage | undefined

  private constructor(directory: string) {
    this.#directory = directory
  }

  /** @returns undefined when the page is not built */
  static in(directory: string): PageFiles | undefined {
    return existsSync(join(directory, 'index.html')) ? new PageFiles(directory) : undefined
  }

  /**
   * Returns index.html. Its Content-Security-Policy allows scripts and styles only from this server. The nonce permits
   * its own inline script, and the style elements that scripts insert. Style attributes that scripts set need no
   * permission.
   */
  index(): FileResponse {
    const nonce = randomBytes(16).toString('base64')
    return {
      headers: {
        ...commonHeaders,
        'content-type': types['.html'],
        'cache-control': 'no-cache',
        'content-security-policy': [
          "default-src 'none'",
          `script-src 'self' 'nonce-${nonce}'`,
          `style-src 'self' 'nonce-${nonce}'`,
          "img-src 'self' data:",
          "connect-src 'self'",
          "frame-src 'self'",
          "base-uri 'none'",
          "form-action 'none'",
          "frame-ancestors 'none'",
        ].join('; '),
        'cross-origin-opener-policy': 'same-origin',
      },
      body: Buffer.from(this.#read().index.replaceAll(noncePlaceholder, nonce)),
    }
  }

  /**
   * @param path the path below the route prefix, such as `/assets/index-abc.js`
   * @param acceptEncoding the value of the request's Accept-Encoding header
   * @returns undefined when there is no such file
   */
  async file(path: string, acceptEncoding: string | undefined): Promise<FileResponse | undefined> {
    const file = this.#read().files.get(path)
    if (file === undefined) return undefined
    const headers = {
      ...commonHeaders,
      'content-type': file.type,
      // The names of files in assets/ contain a hash of their content, so browsers can cache these files permanently.
      'cache-control': path.startsWith('/assets/') ? 'public, max-age=31536000, immutable' : 'public, max-age=86400',
      'content-security-policy': "default-src 'none'; style-src 'unsafe-inline'",
      vary: 'accept-encoding',
    }
    if (file.body.length < minCompressedSize || !/\bgzip\b/.test(acceptEncoding ?? ''))
      return { headers, body: file.body }
    file.compressed ??= compress(file.body, { level: 9 })
    return { headers: { ...headers, 'content-encoding': 'gzip' }, body: await file.compressed }
  }

  #read(): BuiltPage {
    this.#built ??= readBuiltPage(this.#directory)
    return this.#built
  }
}

function readBuiltPage(directory: string): BuiltPage {
  const files = new Map<string, PageFile>()
  for (const entry of readdirSync(directory, { recursive: true, withFileTypes: true })) {
    const type = (types as Readonly<Record<string, string>>)[extname(entry.name)]
    if (!entry.isFile() || type === undefined || entry.name === 'index.html') continue
    const file = join(entry.parentPath, entry.name)
    files.set(`/${relative(directory, file).split(sep).join('/')}`, { type, body: readFileSync(file) })
  }
  const icon = files.get('/favicon.svg')
  if (icon !== undefined) files.set('/favicon.ico', icon)
  return { index: readFileSync(join(directory, 'index.html'), 'utf8'), files }
}
