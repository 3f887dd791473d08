#!/usr/bin/env bash
# Runs the property tests that accept a seed, with SEED and more cases, and the exhaustive pBFT tests.
set -euo pipefail
if [[ ! ${1-} =~ ^[0-9]{1,18}$ ]]; then
  echo "usage: long-tests.sh SEED" >&2
  exit 2
fi
tests=(
  a_written_scenario_is_read_back
  a_link_brings_the_scenario_back
  a_wrong_field_in_a_good_scenario_is_refused_or_read
  no_json_makes_the_reader_panic
  no_text_makes_a_reader_panic
  twice_is_the_same
  in_slices_of_time_or_steps_is_the_same
  step_by_step_is_the_same_and_time_only_grows
  calm_runs_change_no_view_whatever_the_clients_window_batch_and_seed
  calm_runs_change_no_view_in_any_cluster_with_short_delays
)
log=$(mktemp)
trap 'rm -f "$log"' EXIT
failed=0
for name in "${tests[@]}"; do
  command=("PROPTEST_RNG_SEED=$1" PROPTEST_CASES=2000 cargo test "$name" -- --include-ignored)
  if ! env "${command[@]}" | tee "$log"; then
    echo "::error::To reproduce: git checkout $(git rev-parse HEAD) && ${command[*]}"
    failed=1
  elif ! grep -Eq '^running [1-9]' "$log"; then
    echo "::error::No test is named $name."
    failed=1
  fi
done
exit "$failed"
