#!/usr/bin/env bash
# Installs what the tests in test/system need, unless it is there already: strace, which records file operations; libfaketime, which changes
# the clock of a single process; kcat, which has a Kafka client and a mock of the brokers; iproute2 for network namespaces; lintian; SpamAssassin; Postfix; nginx; GnuTLS; zsh and fish; and systemd's
# lists of system calls with libseccomp, which make the filter of the systemd unit.
set -euo pipefail
# Exim is only unpacked, with the libraries that a minimal Debian lacks, because its package would remove Postfix.
cd "$(dirname "$0")/../../.."
bash test/support/processes/unpack-packages.sh .peers/exim "$(. /etc/os-release && echo "$VERSION_CODENAME")" \
  exim4-daemon-light exim4-base exim4-config libgnutls-dane0 libidn12 libunbound8 libevent-2.1-7
missing=()
command -v strace >/dev/null || missing+=(strace)
command -v kcat >/dev/null || missing+=(kcat)
command -v ip >/dev/null || missing+=(iproute2)
command -v spamassassin >/dev/null || missing+=(spamassassin)
command -v postfix >/dev/null && command -v saslpasswd2 >/dev/null || missing+=(postfix sasl2-bin libsasl2-modules)
command -v gnutls-serv >/dev/null || missing+=(gnutls-bin)
[ -e /usr/share/zoneinfo/Europe/Berlin ] || missing+=(tzdata)
command -v zsh >/dev/null || missing+=(zsh)
command -v fish >/dev/null || missing+=(fish)
command -v nginx >/dev/null || missing+=(nginx)
command -v lintian >/dev/null || missing+=(lintian)
command -v systemd-analyze >/dev/null || missing+=(systemd)
/usr/bin/python3 -c 'import seccomp' 2>/dev/null || missing+=(python3-seccomp)
compgen -G '/usr/lib/*/faketime/libfaketimeMT.so.1' >/dev/null || missing+=(libfaketime)
[ ${#missing[@]} -eq 0 ] && exit
command -v apt-get >/dev/null || { echo "${missing[*]}: missing, and this machine has no apt-get" >&2; exit 1; }
export DEBIAN_FRONTEND=noninteractive
# Without a configuration, the package starts no mail server.
echo 'postfix postfix/main_mailer_type select No configuration' | debconf-set-selections
apt-get -qq update >&2 </dev/null
apt-get -qq install --yes --no-install-recommends "${missing[@]}" >&2 </dev/null
