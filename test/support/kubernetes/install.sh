#!/usr/bin/env bash
# Installs the API server of Kubernetes and etcd into .peers/kubernetes, unless they are there already.
set -euo pipefail
target=$(cd "$(dirname "$0")/../../.." && pwd)/.peers/kubernetes
[ -x "$target/bin/kube-apiserver" ] && [ -x "$target/bin/etcd" ] && exit
command -v micromamba >/dev/null || { echo 'micromamba is missing: install it, so that it can install the API server of Kubernetes' >&2; exit 1; }
micromamba create --yes --quiet --prefix "$target" --channel conda-forge kubernetes-server=1.34 etcd >&2 </dev/null
