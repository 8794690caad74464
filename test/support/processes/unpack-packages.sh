#!/usr/bin/env bash
# Unpacks Debian packages of a suite that this machine does not use. Nothing is installed, and root is not needed.
#
#   unpack-packages.sh DIRECTORY SUITE PACKAGE...
#
# With DEPENDENCIES set to a regular expression, also unpacks those of their dependencies whose names match it.
# Creates DIRECTORY. If it exists already, there is nothing to do. Fails with the reason on standard error.
set -euo pipefail
directory=$(realpath --canonicalize-missing "$1") suite=$2
shift 2

[[ -e $directory ]] && exit
fail() {
  echo "missing: the Debian packages $packages of $suite: $1" >&2
  exit 1
}
packages=$*
command -v apt-get >/dev/null && command -v dpkg-deb >/dev/null || fail 'this machine has no apt-get or no dpkg-deb'

# The mirror is the one that this machine's own apt uses, in the old one-line form or the new one.
mirror=$(cat /etc/apt/sources.list /etc/apt/sources.list.d/* 2>/dev/null |
  sed -nE 's#^(URIs:|deb( \[[^]]*\])?) +([^ ]+/debian)/?( .*)?$#\3#p' | head -n 1) || true
[[ -n $mirror ]] || fail "apt's sources name no Debian mirror"
keyring=/usr/share/keyrings/debian-archive-keyring.gpg
[[ -e $keyring ]] || fail "there is no $keyring"

echo "unpacking $packages of Debian $suite" >&2
mkdir -p "$(dirname "$directory")"
work=$(mktemp -d "$directory.XXXXXX")
trap 'rm -rf "$work"' EXIT
mkdir -p "$work/lists/partial" "$work/cache/archives/partial" "$work/root"
echo "deb [signed-by=$keyring] $mirror $suite main" >"$work/sources.list"
apt=(apt-get -qq -o Dir::Etc::sourcelist="$work/sources.list" -o Dir::Etc::sourceparts=/dev/null
  -o Dir::State::Lists="$work/lists" -o Dir::Cache="$work/cache" -o APT::Sandbox::User="$(id -un)"
  -o Acquire::Languages=none -o Acquire::Retries=3 -o APT::Update::Error-Mode=any)
"${apt[@]}" update >&2 </dev/null || fail "apt's mirror did not give the list of packages"
if [[ -n ${DEPENDENCIES-} ]]; then
  # With an empty list of installed packages, apt plans to install all dependencies.
  plan=$("${apt[@]}" -o Dir::State::status=/dev/null --simulate --no-install-recommends install "$@") || fail 'apt cannot resolve their dependencies'
  mapfile -t names < <(sed -nE 's/^Inst ([^ ]+).*/\1/p' <<<"$plan" | grep -E "$DEPENDENCIES")
  set -- "${names[@]}"
fi
(cd "$work" && "${apt[@]}" download "$@" >&2 </dev/null) || fail "apt's mirror did not give the packages"
for package in "$work"/*.deb; do dpkg-deb --extract "$package" "$work/root"; done
mv "$work/root" "$directory"
