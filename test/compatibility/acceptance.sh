#!/usr/bin/env bash
# Runs Alertmanager's own acceptance tests against Tocsin, and fails unless exactly the expected ones fail.
#
#   npm run acceptance                       with the real amtool
#   npm run acceptance -- --amtool=tocsin    with Tocsin as amtool too
#
# It needs Debian's apt, but no root. The first run unpacks Go and the tests from Debian's packages into .peers (about 300 MB), and compiles them.
# The tests run in real time and give a server five seconds to start, so use an idle machine.
set -euo pipefail
cd "$(dirname "$0")/../.."
project=$PWD
home=$project/.peers/acceptance
gopath=$home/usr/share/gocode

# docs/differences.md says why these fail.
expected=(TestColdStart TestReload)
case $* in
  '') amtool=$project/.peers/root/usr/bin/amtool ;;
  --amtool=tocsin) amtool=$home/amtool expected+=(TestQueryAlert TestQuerySilence) ;;
  *) echo 'usage: npm run acceptance [-- --amtool=tocsin]' >&2 && exit 2 ;;
esac

bash test/support/processes/peers.sh
DEPENDENCIES='^golang' bash test/support/processes/unpack-packages.sh "$home" forky \
  golang-go golang-github-prometheus-alertmanager-dev golang-github-stretchr-testify-dev
ln -sf "$project/bin/tocsin" "$home/amtool"

suites=(with_api_v2 cli)
goroot=$(echo "$home"/usr/lib/go-1*)
for suite in "${suites[@]}"; do
  [[ -x $home/$suite.test ]] && continue
  echo "compiling the tests in $suite" >&2
  env --chdir="$gopath/src/github.com/prometheus/alertmanager/test/$suite/acceptance" \
    GOROOT="$goroot" GOPATH="$gopath" GOCACHE="$home/cache" GO111MODULE=off GOTOOLCHAIN=local CGO_ENABLED=0 \
    "$goroot/bin/go" test -c -o "$home/$suite.test" .
done

# Debian's tests look for both programs in GOPATH. amtool warns about a newer server, which some tests would take for its output.
export GOPATH=$gopath
mkdir -p "$gopath/bin" "$home/logs"
printf '#!/usr/bin/env bash\nexec %q "$@"\n' "$project/bin/tocsin" >"$gopath/bin/prometheus-alertmanager"
printf '#!/usr/bin/env bash\nexec %q --no-version-check "$@"\n' "$amtool" >"$gopath/bin/amtool"
chmod +x "$gopath"/bin/*

# Runs the test $2 of the suite $1 alone. A timing that a busy moment has spoilt gets two more attempts.
passes() {
  for attempt in 1 2 3; do
    "$home/$1.test" -test.run "^$2\$" -test.timeout 3m >"$home/logs/$2.log" 2>&1 && return
  done
  return 1
}

passed=0 failed=() surprises=()
for suite in "${suites[@]}"; do
  # As an assignment, a suite that cannot start ends the script.
  names=$("$home/$suite.test" -test.list '^Test')
  for name in $names; do
    if passes "$suite" "$name"; then
      passed=$((passed + 1))
      echo "passed  $name$( ((attempt == 1)) || echo " (attempt $attempt)")"
    else
      failed+=("$name")
      echo "failed  $name"
    fi
  done
done

echo "$passed passed, ${#failed[@]} failed, of the tests of $(.peers/root/usr/bin/amtool --version 2>&1 | sed -nE '1s/.*version ([^ ]+).*/Alertmanager \1/p')"
for name in "${failed[@]}"; do
  [[ " ${expected[*]} " == *" $name "* ]] || surprises+=("$name has failed: see .peers/acceptance/logs/$name.log")
done
for name in "${expected[@]}"; do
  [[ " ${failed[*]} " == *" $name "* ]] || surprises+=("$name was expected to fail: correct this script and docs/differences.md")
done
((${#surprises[@]} == 0)) || { printf '%s\n' "${surprises[@]}" >&2 && exit 1; }
echo "The failures are the expected ones: ${expected[*]}"
