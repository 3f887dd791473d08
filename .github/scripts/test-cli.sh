#!/usr/bin/env bash
# Unpacks the archive for TARGET from release/, and tests the command line in it.
set -euo pipefail
target=${1:?usage: test-cli.sh TARGET}
name=quorumscope-$target
stage=$(mktemp -d)
trap 'rm -rf "$stage"' EXIT
program=$stage/$name/quorumscope
if [[ $target == *-windows-* ]]; then
  unzip -q "release/$name.zip" -d "$stage"
  program+=.exe
else
  tar -xzf "release/$name.tar.gz" -C "$stage"
fi

if [[ $target == *-musl ]] && ! file "$program" | grep -E 'static(ally|-pie) linked'; then
  echo "::error::The program is not statically linked."
  exit 1
fi
"$program" --version
"$program" chapters > /dev/null
"$program" new raft > "$stage/raft.yaml"
"$program" run "$stage/raft.yaml" > /dev/null

# Links and result codes rely on identical traces on every platform.
tail -n +2 tests/goldens/hashes.txt | while read -r preset hash; do
  # Status 1 reports a violated property, which some presets demonstrate.
  report=$("$program" run --json --preset "$preset") || [[ $? == 1 ]] || report=
  if [[ $report != *\""$hash"\"* ]]; then
    echo "::error::The preset $preset does not give the trace hash $hash."
    exit 1
  fi
done
