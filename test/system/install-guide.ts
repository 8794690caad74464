// The systemd path of the installation guide as one shell script, with the file of "Your first configuration".

import { blocksOf, configurationAfter, readGuide } from '../support/guides.ts'

/**
 * Returns a script for a copy of the system, with its own network and an internal mail server without TLS. It prints a
 * line that begins with `step` for each check.
 */
export function installGuide(project: string): string {
  const guide = readGuide('install').replaceAll('mail.example.org', 'localhost')
  const withoutTls = guide.replace('global:\n', '$&  smtp_require_tls: false\n')
  const configuration = configurationAfter(blocksOf(readGuide('first-configuration') + withoutTls, 'yaml'))
  const commands = (words: string): string =>
    (blocksOf(guide, 'sh').find((text) => text.includes(words)) ?? 'false')
      .replace(/^docker .*/m, '')
      .replace('sudo -u tocsin', 'runuser -u tocsin --')
      .replaceAll('sudo ', '')
  const relay = `const { mails } = await (await import('${project}/test/support/servers/mail-server.ts')).mailServer(587)
    console.log('Listening on 587')
    process.on('SIGTERM', () => { for (const { login } of mails) console.log('step mail:', login); process.exit() })`
  return `
dpkg --install *.deb
mkdir /run/clone; cd /run/clone
${process.execPath} --input-type=module -e "${relay}" >/run/relay.log 2>&1 &
relay=$!; listening relay
cat >alertmanager.yml <<'END'
${configuration}END
echo 'my $ecret' | ${commands('umask')}
${commands('enable --now')}
echo # curl's OK has no line break
${commands('receiver test')}
kill $relay; wait $relay; cat /run/relay.log
stat -c 'step password: %U %a' /etc/tocsin/smtp-password
stat -c 'step data: %U' /var/lib/tocsin/silences.db
sed -i 's/repeat_interval: 4h/repeat_interval: 6h/' /etc/tocsin/alertmanager.yml
${commands('systemctl reload')}
timeout 60 sh -c 'until tocsin config show | grep -q "repeat_interval: 6h"; do sleep 0.2; done'
echo 'step reloaded'`
}
