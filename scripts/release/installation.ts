// Assembles the folder that the archive and the Debian package contain: the files of the npm package, and Node.js.

import { execFileSync } from 'node:child_process'
import { cpSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { NodeBuild } from './node-build.ts'

/** The root of the clone. */
export const project = join(import.meta.dirname, '../..')

/** The version of package.json. */
export const version: string = JSON.parse(readFileSync(join(project, 'package.json'), 'utf8')).version

/** This machine's, by the name that Debian and Go use. */
export const architecture: string = process.arch === 'x64' ? 'amd64' : process.arch

/**
 * Creates `folder` from a clone that has been built.
 * @param contents.sbom the text of the SBOM
 */
export function assembleInstallation(
  folder: string,
  { node, sbom }: { readonly node: NodeBuild; readonly sbom: string },
): void {
  const copy = (from: string, to: string): void => cpSync(from, join(folder, to))
  for (const path of packedFiles()) copy(join(project, path), path)
  copy(join(node.folder, 'bin/node'), 'bin/node')
  copy(join(node.folder, 'LICENSE'), 'dist/licenses/node.txt')
  // The top of the folder has what that of Alertmanager's archive has.
  copy(join(project, 'config/alertmanager.yml'), 'alertmanager.yml')
  for (const link of ['tocsin', 'alertmanager', 'amtool']) symlinkSync('bin/tocsin', join(folder, link))
  writeFileSync(join(folder, 'sbom.json'), sbom)
  // The clone may have been made with any umask.
  execFileSync('chmod', ['-R', 'u=rwX,go=rX', folder])
}

function packedFiles(): readonly string[] {
  const printed = execFileSync('npm', ['pack', '--dry-run', '--json', '--ignore-scripts', '--loglevel=error'], {
    cwd: project,
    encoding: 'utf8',
  })
  // npm 11 prints a list, and npm 12 an object by package name.
  const [packed] = Object.values<{ files: { path: string }[] }>(JSON.parse(printed))
  return packed?.files.map(({ path }) => path) ?? []
}
