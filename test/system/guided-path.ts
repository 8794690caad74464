// An operator's whole path as one shell script, with the commands and files of the guides in their order.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { hashSync } from 'bcryptjs'
import { codeBlocks } from '../support/markdown.ts'

/**
 * Returns a script for a copy of the system, with its own network. It prints a line that begins with `step` for each
 * check.
 */
export function guidedPath(project: string): string {
  const blocks = ['moving-from-alertmanager', 'production'].flatMap((name) =>
    codeBlocks(
      readFileSync(join(project, `docs/guides/${name}.md`), 'utf8').replace(/^ {3}```.*?```/gms, (indented) =>
        indented.replace(/^ {3}/gm, ''),
      ),
    ),
  )
  const block = (words: string): string => {
    const found = blocks.find(({ text }) => text.includes(words))
    if (found === undefined) throw new Error(`no guide has a block with "${words}"`)
    return (
      found.text
        .replace(/apt install \S+/, 'dpkg --install $packages/*.deb')
        // The response has no line break, so it would hide the next line that begins with `step`.
        .replace(':9093/-/ready', '$& >/dev/null')
        .replace(/http:\/\/(?:tocsin|alertmanager):/, 'http://localhost:')
        .trim()
    )
  }
  const file = (path: string, text: string): string => `cat >${path} <<'END'\n${text}\nEND`
  const withHashes = (text: string): string => text.replaceAll('PASSWORD_HASH', () => hashSync('secret', 4))
  const peers = join(project, '.peers/root')
  const receive = `require('http').createServer((q, a) => q.on('data', (d) => fs.appendFileSync('/run/sent', d)).on('end', () => a.end())).listen(5001)`
  const rule = (name: string) => `{ alert: ${name}, expr: vector(1) }`
  const prometheusFile = (text: string) =>
    file('/etc/prometheus/prometheus.yml', `global: { scrape_interval: 1s, evaluation_interval: 1s }\n${text}`)
  return `
packages=$PWD
export HOME=/run/root
mkdir $HOME; cd $HOME
soon() { timeout 60 sh -c "until $1; do sleep 0.2; done" >/dev/null 2>&1 || { echo "never: $1"; tail -n 8 /run/*.log; exit 1; }; }
silences() { echo "$(tocsin silence query --quiet "$@" | wc -l) silence"; }
sent() { grep -o "groupLabels.:..alertname.:.$1" /run/sent | wc -l; }
ready() { soon 'curl -f localhost:9093/-/ready'; }

(cd ${peers}; cp -r --parents etc/prometheus usr/bin/prometheus-alertmanager usr/bin/amtool usr/share/prometheus/alertmanager \\
  usr/lib/systemd/system/prometheus-alertmanager.service /)
getent passwd prometheus || useradd --system --user-group prometheus
install -d -o prometheus -g prometheus -m 750 /var/lib/prometheus/alertmanager
echo 'ARGS="--cluster.listen-address= --web.external-url=http://old.example.org"' >/etc/default/prometheus-alertmanager
route='route: { receiver: team-db, group_by: [alertname], group_wait: 1s, group_interval: 1s }'
echo "$route
receivers: [{ name: team-db, webhook_configs: [{ url: 'http://127.0.0.1:5001' }] }]" | tee alertmanager.yml >/etc/prometheus/alertmanager.yml
chown root:prometheus /etc/prometheus/alertmanager.yml; chmod 640 /etc/prometheus/alertmanager.yml
${process.execPath} -e "${receive}" >/dev/null &
systemctl enable --now prometheus-alertmanager; ready
amtool silence add alertname=Silenced --author=ada --comment=move --duration=1h --alertmanager.url=http://localhost:9093

dpkg --install $packages/*.deb
${block('tocsin check-config alertmanager.yml')}
echo "$route
receivers: [{ name: team-db }]" >trial.yml
${block('--config.file=trial.yml')} 2>/run/trial.log &
trial=$!; listening trial
${block('| tocsin silence import')}
echo 'groups: [{ name: own, rules: [${rule('DiskFull')}, ${rule('Silenced')}] }]' >/etc/prometheus/own.yml
${prometheusFile(`rule_files: [own.yml]\n${block("'localhost:9193'")}`)}
${peers}/usr/bin/prometheus --config.file=/etc/prometheus/prometheus.yml --storage.tsdb.path=/run/tsdb --rules.alert.resend-delay=1s >/run/prometheus.log 2>&1 &
prometheus=$!
soon 'grep DiskFull /run/sent'
soon "${block('tocsin simulate')} | grep '1 would have been sent'"
echo "step trial: 1 simulated, $(silences --alertmanager.url=http://localhost:9193)"
${block('receiver preview')}
echo "step explain at Alertmanager: $(tocsin explain DiskFull 2>&1 | grep -c 'is no Tocsin.*--alertmanager.url')"
kill $trial

${block('usermod')}
ready; soon 'tocsin alert query | grep DiskFull'
echo "step switch: $(silences), $(sent DiskFull) notification"

${file('/run/nginx.conf', `pid /run/nginx.pid; events {}\nhttp { access_log off; server { listen 80; ${block('proxy_pass')} } }`)}
/usr/sbin/nginx -e /run/nginx.log -c /run/nginx.conf
${block('--web.route-prefix')}
set -- $(${block('openssl rand')}
)
cp ${project}/config/monitoring/tocsin-alerts.yml /etc/prometheus
${prometheusFile(block('scrape_configs').replace('tocsin-alerts.yml', 'own.yml, $&'))}
kill -HUP $prometheus
${file('/etc/tocsin/web.yml', withHashes(block('role_bindings')))}
sed -i "s/PROMETHEUS_HASH/$1/; s/ADMIN_HASH/$3/" /etc/tocsin/web.yml
${block('login.yml')}
ready; soon 'tocsin alert query | grep Watchdog'
status() { curl -s -o /dev/null -w '%{http_code}' "$@" localhost/alerts/api/v2/alerts; }
echo "step production: $(status), $(status -u ada:secret), $(silences)"

sed -i 's/group_interval: 1s/group_interval: 2s/' /etc/prometheus/alertmanager.yml
${block('systemctl reload')}
soon "tocsin config show | grep 'group_interval: 2s'"
echo "step reload: $(tocsin config show | grep -c -m 1 'name: team-db')"
echo "step explain: $(tocsin explain DiskFull | grep -c -m 1 'team-db.*notified')"

mkdir -p /etc/cron.daily
${file('/etc/cron.daily/tocsin-backup', block('today='))}
chmod +x /etc/cron.daily/tocsin-backup
${block('tocsin-backup')}
ready
echo "step upgrade: $(silences), $(sent DiskFull) notification"

${file('/etc/prometheus/alertmanager-web.yml', withHashes(block('prometheus: PASSWORD_HASH')))}
${block('> silences.json')}
(cd /var/lib/prometheus/alertmanager; ${block('rm -f silences')})
${block('enable --now prometheus-alertmanager')}
soon 'curl -f -u ada:secret localhost:9093/-/ready'
echo secret >/etc/prometheus/alertmanager.password
sed -i 's|authorization:.*|${block('basic_auth: {')}|' /etc/prometheus/prometheus.yml /etc/tocsin/login.yml
kill -HUP $prometheus
${block('import silences.json')}
soon 'tocsin alert query | grep DiskFull'
echo "step back: $(status), $(status -u ada:secret), $(silences)"
echo "step notifications of the silenced alert: $(sent Silenced)"`
}
