// The software bill of materials, in CycloneDX. It follows from the build, which writes the licence of each package
// that it has taken code from.

import { execFileSync } from 'node:child_process'
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { project } from './installation.ts'
import type { NodeBuild } from './node-build.ts'

interface Bom {
  readonly metadata: { readonly component: { readonly 'bom-ref': string } }
  readonly components: readonly { readonly 'bom-ref': string; readonly name: string; readonly version: string }[]
}

/**
 * Returns the JSON text for a clone that has been built. Throws an Error if the build has a package that the lock file
 * lacks.
 * @param node the Node.js of an archive; a clone brings none
 */
export function sbom(node?: NodeBuild): string {
  const flags = ['--sbom-format=cyclonedx', '--sbom-type=application', '--package-lock-only', '--include=dev']
  const all: Bom = JSON.parse(
    execFileSync('npm', ['sbom', ...flags], { cwd: project, encoding: 'utf8', maxBuffer: 64 * 1024 * 1024 }),
  )
  const packages = packagesInBuild()
    .toSorted()
    .map((wanted) => {
      const found = all.components.find(({ name, version }) => `${name}@${version}` === wanted)
      if (found === undefined) throw new Error(`package-lock.json lacks ${wanted}: run npm run build`)
      // npm would mark it as needed for development only.
      return { ...found, scope: 'required', properties: undefined }
    })
  const components = node === undefined ? packages : [...packages, nodeComponent(node)]
  const dependencies = [
    { ref: all.metadata.component['bom-ref'], dependsOn: components.map((each) => each['bom-ref']) },
  ]
  return `${JSON.stringify({ ...all, components, dependencies }, undefined, 2)}\n`
}

/** Describes Node.js, which is not in the lock file. */
function nodeComponent({ name, version, download }: NodeBuild): Bom['components'][number] {
  const origin =
    download === undefined
      ? { purl: `pkg:npm/${name}@${version}` }
      : {
          hashes: [{ alg: 'SHA-256', content: download.sha256 }],
          externalReferences: [{ type: 'distribution', url: download.url }],
        }
  const details = {
    type: 'application',
    scope: 'required',
    cpe: `cpe:2.3:a:nodejs:node.js:${version}:*:*:*:*:*:*:*`,
    licenses: [{ license: { id: 'MIT' } }],
  }
  return { 'bom-ref': `${name}@${version}`, name, version, ...details, ...origin }
}

/** Returns the packages in dist/, each as `name@version`. */
function packagesInBuild(): readonly string[] {
  const read = (path: string): string => readFileSync(join(project, path), 'utf8')
  const bundled = globSync(['dist/licenses/*.md', 'dist/ui/THIRD-PARTY-LICENSES.md'], { cwd: project }).flatMap(
    (path) => Array.from(read(path).matchAll(/^## (\S+) - (\d\S*)/gm), ([, name, version]) => `${name}@${version}`),
  )
  return [...new Set(bundled)]
}
