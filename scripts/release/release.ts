// `npm run release -- [--download-node] [FOLDER]`: builds what is published for this machine's platform into release/:
// an archive with Node.js inside, a Debian package, the SBOM, and their checksums.

import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { buildDebianPackage, canBuildDebianPackage } from './debian-package.ts'
import { architecture, assembleInstallation, project, version } from './installation.ts'
import { downloadNode, type NodeBuild, nodeFromNpm } from './node-build.ts'
import { sbom } from './sbom.ts'

const { values, positionals } = parseArgs({ options: { 'download-node': { type: 'boolean' } }, allowPositionals: true })
const output = resolve(positionals[0] ?? join(project, 'release'))
const work = mkdtempSync(join(tmpdir(), 'tocsin-release-'))
const checksums: string[] = []
// The name has the form of Alertmanager's archives.
const name = `tocsin-${version}.${process.platform}-${architecture}`
const installation = join(work, name)

process.umask(0o022)
mkdirSync(output, { recursive: true })
try {
  const node = await chooseNode()
  const components = sbom(node)
  assembleInstallation(installation, { node, sbom: components })
  make(`${name}.sbom.json`, (path) => writeFileSync(path, components))
  // macOS has the tar of BSD.
  const ownedByRoot = process.platform === 'darwin' ? ['--uid=0', '--gid=0'] : ['--owner=0', '--group=0']
  make(`${name}.tar.gz`, (path) =>
    execFileSync('tar', [...ownedByRoot, '--numeric-owner', '-czf', path, '-C', work, name]),
  )
  if (canBuildDebianPackage())
    make(`tocsin_${version}_${architecture}.deb`, (path) => buildDebianPackage(path, installation, join(work, 'deb')))
  else process.stdout.write('No Debian package is built, because this machine has no dpkg-deb.\n')
  make('sha256sums.txt', (path) => writeFileSync(path, checksums.join('')))
} finally {
  rmSync(work, { recursive: true })
}

async function chooseNode(): Promise<NodeBuild> {
  if (values['download-node']) {
    process.stdout.write('Downloading Node.js, and verifying its checksum.\n')
    return downloadNode(work, process.env.NODEJS_ORG_MIRROR)
  }
  process.stdout.write(
    "Node.js is a third party's copy from npm. For the Node.js project's own, pass --download-node.\n",
  )
  return nodeFromNpm(work)
}

function make(file: string, write: (path: string) => void): void {
  const path = join(output, file)
  process.stdout.write(`${path} … `)
  write(path)
  process.stdout.write(`${(statSync(path).size / 1e6).toFixed(1)} MB\n`)
  checksums.push(`${createHash('sha256').update(readFileSync(path)).digest('hex')}  ${file}\n`)
}
