// Every form in which Tocsin is shipped, installed outside the clone as the guide says. test/system/compose-check.ts
// tests the image.

import { chmodSync, copyFileSync, existsSync, globSync, mkdirSync, readFileSync, statSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { nodeFromNpm } from '../../scripts/release/node-build.ts'
import { hasNamespaces } from '../support/cluster/namespaces.ts'
import { nodeExecutable } from '../support/processes/alert-router.ts'
import { run } from '../support/processes/child-process.ts'
import { unprivileged } from '../support/processes/ordinary-user.ts'
import { takesAnAlert } from '../support/processes/takes-an-alert.ts'
import { type ScratchDirectory, scratchDirectory } from '../support/scratch-directory.ts'
import { nodeMirror } from '../support/servers/node-mirror.ts'
import { guidedPath } from './guided-path.ts'
import { installGuide } from './install-guide.ts'

const project = join(import.meta.dirname, '../..')
const { version } = JSON.parse(readFileSync(join(project, 'package.json'), 'utf8'))
const notice = readFileSync(join(project, 'NOTICE'), 'utf8')

/** A user's environment: the system's Node.js, and nothing of an outer `npm test`. */
const ofUser = [
  'env',
  ...Object.keys(process.env).flatMap((name) =>
    /^npm_(?:lifecycle|package|config_local)/.test(name) ? ['-u', name] : [],
  ),
  `PATH=${process.env.PATH?.split(':')
    .filter((folder) => !folder.includes('node_modules'))
    .join(':')}`,
]

let scratch: ScratchDirectory
/** Has a PATH with the tools of a shell script, but no Node.js. */
let withoutNode: readonly string[]

beforeAll(async () => {
  scratch = await scratchDirectory()
  chmodSync(scratch.path, 0o755)
  for (const tool of ['readlink', 'uname']) {
    symlinkSync((await succeed(['sh', '-c', `command -v ${tool}`])).trim(), join(folder('tools'), tool))
  }
  withoutNode = ['env', `PATH=${folder('tools')}`]

  // The working tree, whether it has been committed or not.
  const git = [
    'git',
    `--git-dir=${folder('repository')}/.git`,
    '-c',
    'user.name=test',
    '-c',
    'user.email=test@example.org',
  ]
  await succeed(['git', 'init', folder('repository')])
  await succeed([...git, '--work-tree=.', 'add', '--all'])
  await succeed([...git, '--work-tree=.', 'commit', '--quiet', '--message=all'])
})
afterAll(() => scratch?.[Symbol.asyncDispose]())

function folder(name: string): string {
  mkdirSync(join(scratch.path, name), { recursive: true })
  return join(scratch.path, name)
}

/** Returns the output of a command that must succeed. */
async function succeed(command: readonly string[], cwd = project): Promise<string> {
  const { code, stdout, stderr } = await run([...ofUser, ...command], { cwd })
  expect(code, stdout + stderr).toBe(0)
  return stdout + stderr
}

/** Installs a package in an empty folder, and returns that folder. */
async function install(name: string, source: string): Promise<string> {
  const cwd = folder(name)
  await scratch.write(`${name}/package.json`, '{"private":true}')
  const printed = await succeed(['npm', 'install', '--prefer-offline', '--no-audit', source], cwd)
  expect(printed).not.toContain('EBADENGINE')
  return cwd
}

test('the clone', () => takesAnAlert([...ofUser, join(project, 'bin/tocsin')]))

test('on Node.js 20, the command says what to install', async () => {
  const old = `node-linux-${process.arch}`
  await succeed(['npm', 'install', '--prefix', folder('old-node'), '--no-save', '--prefer-offline', `${old}@20.20.2`])
  const path = `PATH=${folder('old-node')}/node_modules/${old}/bin:/usr/bin:/bin`
  for (const interpreter of ['sh', 'node'])
    expect(await run(['env', path, interpreter, join(project, 'bin/tocsin')])).toMatchObject({
      code: 1,
      stderr: 'tocsin: error: install Node.js 26.1 or newer. This is Node.js 20.20.2\n',
    })
})

describe('the tarball of npm', () => {
  const tarball = () => join(scratch.path, `tocsin-${version}.tgz`)
  let installation: Promise<string> | undefined
  const installed = (): Promise<string> => {
    installation ??= install('local', tarball())
    return installation
  }
  beforeAll(() => succeed(['npm', 'pack', '--pack-destination', scratch.path]).then(() => {}))

  test('has the built program, its documentation and the examples, and nothing else', async () => {
    const paths = (await succeed(['tar', '-tzf', tarball()]))
      .trim()
      .replaceAll(/^package\//gm, '')
      .split('\n')
    const wanted =
      /^(?:bin\/tocsin|dist\/(?:[^/]*\.js|(?:package|multi-byte\.encodings)\.json|(?:licenses|ui)\/.*)|docs\/.*|config\/.*|(?:README(?:\.zh-CN)?|SECURITY|CHANGELOG)\.md|LICENSE|NOTICE|package\.json)$/
    expect(paths).toContain('NOTICE')
    expect(paths.filter((path) => !wanted.test(path))).toEqual([])
    expect(paths.filter((path) => /\.test\.|\.map$|\/\.built|\.node$/.test(path))).toEqual([])
  })

  test('in an empty folder, it brings its five dependencies, and at most 60 MB of its own', async () => {
    const cwd = await installed()
    const bin = join(cwd, 'node_modules/.bin/tocsin')
    expect(globSync('*', { cwd: join(cwd, 'node_modules') })).toEqual(
      expect.arrayContaining(['fastify', 'nodemailer', 'p-queue', 'undici', 'yaml']),
    )
    const others = await succeed(['du', '-sk', '--exclude=tocsin', 'node_modules'], cwd)
    expect(Number.parseInt(others, 10) * 1024).toBeLessThan(30e6)
    expect(Number.parseInt(await succeed(['du', '-sk', 'node_modules/tocsin'], cwd), 10) * 1024).toBeLessThan(60e6)
    await takesAnAlert([...ofUser, bin])
    // The bin of the first release was a JavaScript file.
    for (const command of [
      ['npx', 'tocsin'],
      ['node', bin],
    ])
      expect(await succeed([...command, '--version'], cwd)).toContain('tocsin, version')
  })

  test('with --global', async () => {
    await succeed(['npm', 'install', '--global', '--prefer-offline', '--prefix', folder('global'), tarball()])
    await takesAnAlert([...ofUser, join(folder('global'), 'bin/tocsin')])
  })
})

test("the README's first alert arrives in a fresh clone, for an ordinary user", async () => {
  const clone = join(folder('user'), 'my projects/töcsin')
  const home = folder('read-only')
  await succeed(['git', 'clone', '--quiet', '--config=core.autocrlf=true', folder('repository'), clone])
  await succeed(['chown', '-R', `${unprivileged}:${unprivileged}`, folder('user')])
  const asUser = ['setpriv', `--reuid=${unprivileged}`, `--regid=${unprivileged}`, '--clear-groups']
  const registry = (await succeed(['npm', 'config', 'get', 'registry', '--loglevel=error'])).trim()
  const environment = [
    `HOME=${home}`,
    `npm_config_cache=${home}/.npm`,
    `npm_config_registry=${registry}`,
    'NODE_ENV=production',
  ]
  const command = ['env', ...environment, 'node', 'test/system/first-alert-check.mjs']
  expect(await succeed([...asUser, ...command], clone)).toContain('the first alert has arrived')
})

test('a git URL', async () => {
  const global = await run([
    ...ofUser,
    'npm',
    'install',
    '--global',
    '--prefix',
    folder('refused'),
    `git+file://${folder('repository')}`,
  ])
  expect(global).toMatchObject({ code: 1, stderr: expect.stringContaining('Run `npm pack URL`') })
  const cwd = await install('from-git', `git+file://${folder('repository')}`)
  await takesAnAlert([...ofUser, join(cwd, 'node_modules/.bin/tocsin')])
})

test('the copy of Node.js from npm has its known checksum, and runs', async () => {
  const node = await nodeFromNpm(folder('node-from-npm'))
  expect(await succeed([join(node.folder, 'bin/node'), '--version'])).toContain(`v${node.version}`)
})

describe('npm run release', () => {
  const released = (pattern: string): string => globSync(join(folder('release'), pattern))[0] ?? pattern
  beforeAll(async () => {
    await using mirror = await nodeMirror(nodeExecutable)
    await succeed([
      `NODEJS_ORG_MIRROR=${mirror.url}`,
      'npm',
      'run',
      'release',
      '--',
      '--download-node',
      folder('release'),
    ])
  })

  test('the checksums are right', async () => {
    const checked = await succeed(['sha256sum', '--check', 'sha256sums.txt'], folder('release'))
    expect(checked.match(/\.(?:sbom\.json|tar\.gz|deb): OK/g)).toHaveLength(3)
  })

  test('the SBOM names each package in the server, those of the page, SQLite and Node.js, but no tools', () => {
    const names = JSON.parse(readFileSync(released('*.sbom.json'), 'utf8')).components.map(
      ({ name }: { name: string }) => name,
    )
    // In the bundle, the code of each module follows a comment with its path.
    const bundled = globSync(join(project, 'dist/*.js')).flatMap((file) =>
      Array.from(
        readFileSync(file, 'latin1').matchAll(/^\/\/ .*node_modules\/((?:@[^/]+\/)?[^/]+)/gm),
        ([, name]) => name,
      ),
    )
    expect(bundled).toContain('rrule-temporal')
    const others = ['react', 'node']
    expect(names).toEqual(expect.arrayContaining([...new Set(bundled), ...others]))
    expect(names).not.toContain('vitest')
  })

  test('the archive has at most 60 MB, and works as alertmanager and amtool', async () => {
    expect(statSync(released('*.tar.gz')).size).toBeLessThan(60e6)
    const cwd = folder('with space')
    await succeed(['tar', '-xzf', released('*.tar.gz'), '--strip-components=1'], cwd)
    expect(readFileSync(join(cwd, 'dist/licenses/node.txt'), 'utf8')).toBe('from the mirror')
    expect(readFileSync(join(cwd, 'NOTICE'), 'utf8')).toBe(notice)
    await takesAnAlert([...withoutNode, join(cwd, 'alertmanager')])
    expect(await succeed([...withoutNode, './amtool', 'check-config', 'alertmanager.yml'], cwd)).toContain('SUCCESS')

    copyFileSync(join(cwd, 'alertmanager'), join(folder('copied'), 'alertmanager'))
    expect(await run([join(folder('copied'), 'alertmanager')])).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('link to it instead of copying it'),
    })
  })

  test('the Debian package, unpacked', async () => {
    await succeed(['dpkg-deb', '--extract', released('*.deb'), folder('deb')])
    expect(readFileSync(join(folder('deb'), 'usr/share/doc/tocsin/copyright'), 'utf8')).toContain(notice)
    await takesAnAlert([...withoutNode, join(folder('deb'), 'usr/bin/tocsin')])
  })

  /** Runs a script on a copy of this system, whose changes vanish. It has its own processes and its own network. */
  function onCopyOfSystem(script: string): Promise<string> {
    const prepare = `mount -t tmpfs none "$0"
      for each in etc usr var; do
        mkdir "$0/$each" "$0/$each.work"
        mount -t overlay none -o "lowerdir=/$each,upperdir=$0/$each,workdir=$0/$each.work" "/$each"
      done
      mount -t tmpfs none /run
      ip link set lo up`
    const unshare = ['unshare', '--mount', '--net', '--pid', '--fork', '--mount-proc']
    return succeed([...unshare, 'sh', '-ec', `${prepare}\n${script}`, folder('overlay')], folder('release'))
  }

  /** The unit is valid, and its user can run its program and read its configuration. */
  const checkService = (unit: string) => `
    systemd-analyze verify ${unit}
    setpriv --reuid=tocsin --regid=tocsin --clear-groups $(sed -n 's/^ExecStart=\\([^ ]*\\).*/\\1/p' ${unit}) check-config /etc/tocsin/alertmanager.yml`

  test.runIf(hasNamespaces())(
    'dpkg installs the package, keeps the configuration in an upgrade, and purges it',
    async () => {
      const printed = await onCopyOfSystem(`
      dpkg --install *.deb
      ${checkService('/lib/systemd/system/tocsin.service')}
      stat -c '%U:%G %a' /etc/tocsin
      echo '# edited' >> /etc/tocsin/alertmanager.yml
      dpkg --install *.deb
      tail -n 1 /etc/tocsin/alertmanager.yml
      tocsin --version
      dpkg --purge tocsin
      test ! -e /usr/lib/tocsin && test ! -e /etc/tocsin`)
      expect(printed).toMatch(/systemctl enable --now tocsin.*SUCCESS.*root:tocsin 750.*# edited/s)
      expect(existsSync('/etc/tocsin')).toBe(false)
    },
  )

  /** Makes the copy look like a system on which systemd runs. `listening NAME` waits for a service. */
  const withServices = `
    mkdir -p /run/systemd/system
    rm -f /usr/sbin/policy-rc.d
    cp ${project}/test/support/processes/systemctl.sh /usr/local/sbin/systemctl
    PATH=/usr/local/sbin:$PATH
    listening() {
      timeout 30 sh -c "until grep -qs 'Listening on' /run/$1.log; do sleep 0.05; done" || { cat /run/$1.log; exit 1; }
    }`

  test.runIf(hasNamespaces())(
    'the service is as before after a removal and an installation, unless policy-rc.d forbids',
    async () => {
      const printed = await onCopyOfSystem(`${withServices}
      state() { echo "$1: $(ls /etc/systemd/system/multi-user.target.wants | grep -c tocsin) $(ls /run | grep -c tocsin.pid)"; }
      dpkg --install *.deb; state new
      systemctl enable --now tocsin; listening tocsin
      dpkg --remove tocsin; state removed
      dpkg --install *.deb; state again
      systemctl stop tocsin
      printf '#!/bin/sh\\nexit 101' >/usr/sbin/policy-rc.d; chmod +x /usr/sbin/policy-rc.d
      /var/lib/dpkg/info/tocsin.postinst configure ${version}; state forbidden
      dpkg --purge tocsin; state purged`)
      // The numbers say whether it is enabled, and whether it runs.
      expect(printed.match(/^\w+: \d \d$/gm)).toEqual([
        'new: 0 0',
        'removed: 1 0',
        'again: 1 1',
        'forbidden: 1 0',
        'purged: 0 0',
      ])
    },
  )

  test.runIf(hasNamespaces())(
    "the guides lead from Debian's Alertmanager through a trial, the switch, production and an upgrade, and back",
    async () => {
      const printed = await onCopyOfSystem(`${withServices}\n${guidedPath(project)}`)
      expect(printed.match(/(?<=^step ).*/gm)).toEqual([
        'trial: 1 simulated, 1 silence',
        'explain at Alertmanager: 1',
        'switch: 1 silence, 1 notification',
        'production: 401, 200, 1 silence',
        'reload: 1',
        'explain: 1',
        'upgrade: 1 silence, 1 notification',
        'back: 401, 200, 1 silence',
        'notifications of the silenced alert: 0',
      ])
      expect(printed).toContain('To take over from Alertmanager')
    },
  )

  test.runIf(hasNamespaces())(
    'the installation guide sends mail with a password that only the service can read',
    async () => {
      const printed = await onCopyOfSystem(`${withServices}\n${installGuide(project)}`)
      expect(printed.match(/(?<=^step ).*/gm)).toEqual([
        'mail: tocsin:my $ecret',
        'mail: tocsin:my $ecret',
        'password: tocsin 600',
        'data: tocsin',
        'reloaded',
      ])
    },
  )

  test('lintian finds no error in the Debian package', async () => {
    await succeed(['dpkg-deb', '--raw-extract', released('*.deb'), folder('lintian/tree')])
    // The program itself would take lintian half a minute.
    const repack = `cd tree/usr/lib/tocsin; rm -r bin/node dist docs config; cd -
      sed -i '/usr.lib.tocsin.\\(bin.node\\|dist\\|docs\\|config\\)/d' tree/DEBIAN/md5sums
      dpkg-deb --root-owner-group --build tree small.deb`
    await succeed(['sh', '-ec', `${repack}\nlintian --fail-on error small.deb`], folder('lintian'))
  })

  test.runIf(hasNamespaces())('the steps in the unit install the archive', async () => {
    const steps = readFileSync(join(project, 'config/systemd/tocsin.service'), 'utf8').match(/(?<=^# {3}).*/gm) ?? []
    // No systemd runs here, so the service is only enabled.
    const script = steps
      .join('\n')
      .replace(/tocsin-\S+\.gz/, released('*.tar.gz'))
      .replace(' --now', '')
    const printed = await onCopyOfSystem(`${script}
      ${checkService('/etc/systemd/system/multi-user.target.wants/tocsin.service')}`)
    expect(printed).toContain('SUCCESS')
  })
})
