// Builds the Debian package. The folder debian/ has its control files, and debian-files/ what only this package
// installs.

import { execFileSync, spawnSync } from 'node:child_process'
import { appendFileSync, cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { architecture, project, version } from './installation.ts'

export function canBuildDebianPackage(): boolean {
  return process.platform === 'linux' && spawnSync('dpkg-deb', ['--version']).status === 0
}

/**
 * Writes the package to `path`.
 * @param installation the folder of `assembleInstallation`
 * @param root a folder that does not exist yet, for the package's tree
 */
export function buildDebianPackage(path: string, installation: string, root: string): void {
  const place = (file: string): string => {
    mkdirSync(dirname(join(root, file)), { recursive: true })
    return join(root, file)
  }
  cpSync(installation, place('usr/lib/tocsin'), { recursive: true, verbatimSymlinks: true })
  // /usr/bin/amtool belongs to Debian's package of Alertmanager, which stays installed during a move.
  symlinkSync('../lib/tocsin/bin/tocsin', place('usr/bin/tocsin'))
  cpSync(join(import.meta.dirname, 'debian-files'), root, { recursive: true })
  appendFileSync(place('usr/share/doc/tocsin/copyright'), `\n${readFileSync(join(project, 'NOTICE'), 'utf8')}`)
  cpSync(join(project, 'config/alertmanager.yml'), place('etc/tocsin/alertmanager.yml'))
  writeFileSync(
    place('usr/share/doc/tocsin/changelog.gz'),
    execFileSync('gzip', ['-9nc', join(project, 'CHANGELOG.md')]),
  )
  const unit = readFileSync(join(project, 'config/systemd/tocsin.service'), 'utf8')
  writeFileSync(
    place('usr/lib/systemd/system/tocsin.service'),
    unit.slice(unit.indexOf('[Unit]')).replaceAll('/usr/local/', '/usr/'),
  )

  const kibibytes = Number.parseInt(execFileSync('du', ['-sk', root], { encoding: 'utf8' }), 10)
  cpSync(join(import.meta.dirname, 'debian'), place('DEBIAN'), { recursive: true })
  const checksums = execFileSync('find', ['usr', '-type', 'f', '-exec', 'md5sum', '{}', '+'], { cwd: root })
  writeFileSync(place('DEBIAN/md5sums'), checksums)
  const control = place('DEBIAN/control')
  const generated = `Version: ${version}\nArchitecture: ${architecture}\nInstalled-Size: ${kibibytes}\n`
  writeFileSync(control, readFileSync(control, 'utf8').replace('\n', `\n${generated}`))
  // The clone may have been made with any umask.
  execFileSync('chmod', ['-R', 'u=rwX,go=rX', root])
  execFileSync('dpkg-deb', ['--root-owner-group', '-Zgzip', '-z6', '--build', root, path])
}
