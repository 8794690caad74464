// A storm of mails through a real Exim with Debian's configuration. After a session's tenth mail, Exim still answers
// 250, but leaves the mail for its next queue run.
// @module-tag root

import { existsSync } from 'node:fs'
import { mkdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { startRouter } from '../support/processes/alert-router.ts'
import { startProcess } from '../support/processes/child-process.ts'
import { freePort } from '../support/processes/free-port.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'

/** Debian's packages, as system-tools.sh has unpacked them. Installed, they would replace Postfix. */
const packages = join(import.meta.dirname, '../../.peers/exim')

/** Installs and starts Exim in a mount namespace, whose changes all go below $1. */
const start = `
set -e
for folder in etc usr; do
  mkdir -p "$1/$folder" "$1/$folder-work"
  mount -t overlay overlay -o "lowerdir=$0/$folder:/$folder,upperdir=$1/$folder,workdir=$1/$folder-work" /$folder
done
mount --bind "$1/var" /var
echo 'Debian-exim:x:6101:6101::/var/spool/exim4:/usr/sbin/nologin
ops:x:6102:6102::/:/usr/sbin/nologin' >>/etc/passwd
echo 'Debian-exim:x:6101:' >>/etc/group
install -d -o Debian-exim -g Debian-exim /var/spool/exim4 /var/log/exim4
install -d -m 2775 -g mail /var/mail
mkdir -p /var/lib/exim4
chmod u+s /usr/sbin/exim4
echo example.org >/etc/mailname
touch /etc/aliases
cat >/etc/exim4/update-exim4.conf.conf <<END
dc_eximconfig_configtype='local'
dc_other_hostnames='example.org'
dc_local_interfaces='127.0.0.1.$2'
dc_minimaldns='true'
dc_use_split_config='false'
dc_localdelivery='mail_spool'
CFILEMODE='644'
END
ldconfig
update-exim4.conf
exec exim4 -bdf -v -q30m
`

test('Exim delivers each mail of 100 groups at once', { timeout: 180_000 }, async () => {
  await using scratch = await scratchDirectory()
  const port = await freePort()
  await mkdir(`${scratch.path}/var`)
  await using exim = startProcess(['unshare', '--mount', 'sh', '-c', start, packages, scratch.path, `${port}`])
  await exim.printed(/daemon started/)
  const email = {
    to: 'ops@example.org',
    from: 'alerts@example.org',
    smarthost: `127.0.0.1:${port}`,
    require_tls: false,
  }
  const config = {
    route: { receiver: 'ops', group_by: ['n'], group_wait: '0s' },
    receivers: [{ name: 'ops', email_configs: [email] }],
  }
  const configFile = await scratch.write('a.yml', JSON.stringify(config, undefined, 1))
  await using router = await startRouter('tocsin', { configFile, directory: scratch.path })
  await router.post(
    '/api/v2/alerts',
    Array.from({ length: 100 }, (_, n) => ({ labels: { alertname: 'DiskFull', n: `${n}` } })),
  )
  const read = (file: string) => (existsSync(file) ? readFile(file, 'utf8') : '')
  const subjects = async () => (await read(`${scratch.path}/var/mail/ops`)).match(/^Subject: .*/gm) ?? []
  await expect.poll(subjects, { timeout: 120_000, interval: 500 }).toHaveLength(100)
  expect(new Set(await subjects()).size).toBe(100)
  expect(await read(`${scratch.path}/var/log/exim4/mainlog`)).not.toContain('no immediate delivery')
})
