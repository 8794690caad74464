#!/usr/bin/env bash
# Installs the API server of Kubernetes, etcd and Node.js 26.1 from conda-forge into .peers, unless they are there already.
set -euo pipefail
peers=$(cd "$(dirname "$0")/../../.." && pwd)/.peers

# Installs the packages $3… into the folder $1, unless that has the program $2.
provide() {
  [ -x "$peers/$1/bin/$2" ] && return
  command -v micromamba >/dev/null || { echo "micromamba is missing: install it, so that it can install ${*:3}" >&2; exit 1; }
  micromamba create --yes --quiet --prefix "$peers/$1" --channel conda-forge "${@:3}" >&2 </dev/null
}

provide kubernetes kube-apiserver kubernetes-server=1.34 etcd
provide node-26.1 node nodejs=26.1
