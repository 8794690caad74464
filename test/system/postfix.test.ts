// A mail through a real Postfix, with STARTTLS and a login.
// @module-tag root

import { chmod, mkdir, readdir, readFile } from 'node:fs/promises'
import PostalMime from 'postal-mime'
import { expect, test } from 'vitest'
import { startRouter } from '../support/processes/alert-router.ts'
import { run } from '../support/processes/child-process.ts'
import { freePort } from '../support/processes/free-port.ts'
import { type ScratchDirectory, scratchDirectory } from '../support/scratch-directory.ts'
import { createCertificate } from '../support/servers/certificates.ts'

const authority = createCertificate({ name: 'Authority' })

/**
 * Starts a Postfix that delivers the mails for ops@example.org into `box/new`. It takes them only from `tocsin`, and
 * only encrypted.
 */
async function startPostfix({ path, write }: ScratchDirectory, port: number): Promise<AsyncDisposable> {
  const { cert, key } = createCertificate({ name: 'mail', for: ['127.0.0.1'], issuer: authority })
  await Promise.all(['etc/sasl', 'queue', 'mail'].map((folder) => mkdir(`${path}/${folder}`, { recursive: true })))
  await Promise.all([chmod(path, 0o755), chmod(`${path}/mail`, 0o777)])
  await run([
    'sh',
    '-c',
    `echo secret | saslpasswd2 -p -c -f ${path}/logins -u mail.test tocsin && chmod 644 ${path}/logins`,
  ])
  await write('etc/sasl/smtpd.conf', `pwcheck_method: auxprop\nmech_list: PLAIN LOGIN\nsasldb_path: ${path}/logins\n`)
  const settings = {
    compatibility_level: '3.6',
    myhostname: 'mail.test',
    queue_directory: `${path}/queue`,
    data_directory: `${path}/state`,
    maillog_file: `${path}/log`,
    maillog_file_prefixes: path,
    inet_protocols: 'ipv4',
    alias_maps: '',
    smtpd_peername_lookup: 'no',
    smtpd_tls_security_level: 'encrypt',
    smtpd_tls_chain_files: await write('certificate.pem', key + cert),
    smtpd_sasl_auth_enable: 'yes',
    smtpd_sasl_local_domain: 'mail.test',
    cyrus_sasl_config_path: `${path}/etc/sasl`,
    smtpd_recipient_restrictions: 'permit_sasl_authenticated, reject',
    virtual_mailbox_domains: 'example.org',
    virtual_mailbox_base: `${path}/mail`,
    virtual_mailbox_maps: 'inline:{ops@example.org=box/}',
    virtual_uid_maps: 'static:65534',
    virtual_gid_maps: 'static:65534',
  }
  await write(
    'etc/main.cf',
    Object.entries(settings)
      .map(([name, value]) => `${name} = ${value}\n`)
      .join(''),
  )
  const services = [
    `127.0.0.1:${port} inet n - n - - smtpd`,
    'qmgr unix n - n 300 1 qmgr',
    'cleanup unix n - n - 0 cleanup',
    'rewrite unix - - n - - trivial-rewrite',
    'virtual unix - n n - - virtual',
    'postlog unix-dgram n - n - 1 postlogd',
    ...['tlsmgr', 'anvil', 'proxymap'].map((name) => `${name} unix - - n - 1 ${name}`),
  ]
  await write('etc/master.cf', `${services.join('\n')}\n`)
  const postfix = (command: string) => run(['postfix', '-c', `${path}/etc`, command])
  expect(await postfix('start')).toMatchObject({ code: 0 })
  return { [Symbol.asyncDispose]: async () => void (await postfix('stop')) }
}

test('Postfix delivers a mail with a long Chinese subject and a line of one dot, and refuses an unknown recipient', async () => {
  await using scratch = await scratchDirectory()
  const port = await freePort()
  await using _ = await startPostfix(scratch, port)
  const subject = '磁盘'.repeat(55)
  const email = {
    to: 'ops@example.org, unknown@example.org',
    from: 'alerts@example.org',
    smarthost: `127.0.0.1:${port}`,
    auth_username: 'tocsin',
    auth_password: 'secret',
    tls_config: { ca: authority.cert },
    headers: { subject },
    text: 'before\n.\nafter',
    html: '',
  }
  const config = { route: { receiver: 'ops', group_wait: '0s' }, receivers: [{ name: 'ops', email_configs: [email] }] }
  const configFile = await scratch.write('a.yml', JSON.stringify(config, undefined, 1))
  await using router = await startRouter('tocsin', { configFile, directory: scratch.path })
  await router.post('/api/v2/alerts', [{ labels: { alertname: 'DiskFull' } }])
  await router.process.printed(/RCPT for unknown@example.org was refused: 550/)
  const box = `${scratch.path}/mail/box/new`
  await expect.poll(() => readdir(box), { timeout: 30_000 }).toHaveLength(1)
  const raw = await readFile(`${box}/${await readdir(box)}`, 'utf8')
  // RFC 3848: with STARTTLS and a login.
  expect(raw).toContain('with ESMTPSA')
  expect(await PostalMime.parse(raw)).toMatchObject({ subject, text: expect.stringContaining('before\n.\nafter') })
})
