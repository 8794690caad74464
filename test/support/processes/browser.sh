#!/usr/bin/env bash
# Installs Chromium's headless shell for the tests of the web page, from this machine's own Debian packages. The whole
# browser needs twice the CPU time, so the tests use it only if the shell cannot be installed.
set -euo pipefail

command -v chromium-headless-shell >/dev/null && exit
has_browser() { command -v chromium || command -v chromium-browser || command -v google-chrome; } >/dev/null
fail() {
  has_browser && exit
  echo "browser: missing: Chromium (Debian package chromium-headless-shell): $1" >&2
  exit 1
}
command -v apt-get >/dev/null || fail 'this machine has no apt-get'
[[ $(id -u) -eq 0 ]] || fail 'only root may install it: apt-get install chromium-headless-shell'
echo 'browser: installing Chromium' >&2
export DEBIAN_FRONTEND=noninteractive
apt-get -qq update >&2 </dev/null || fail "apt's mirrors do not answer"
install() { apt-get -qq install --yes --no-install-recommends "$1" >&2 </dev/null; }
# Older releases of Debian have only the whole browser.
install chromium-headless-shell || has_browser || install chromium || fail 'apt could not install it'
