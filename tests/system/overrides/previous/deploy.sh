#!/bin/bash
# usage: deploy.sh NAMESPACE IP:PORT STOP-COMMAND START-COMMAND
set -eu
namespace=$1 address=$2 stop=$3 start=$4

# Tries for ten minutes. Random pauses let parallel jobs take turns.
retry() {
  local end=$((SECONDS + 600))
  until "$@"; do
    ((SECONDS < end)) || { echo "gave up: $*" >&2; exit 1; }
    sleep $((1 + RANDOM % 5))
  done
}

# Ends the script if another try wouldn't help, or wouldn't be safe.
take_offline() {
  local answer status=0
  answer=$(nacre offline --everywhere "$address" -n "$namespace" \
    --wait --grace 40 --ignore-down --reason deployment -o json </dev/null) || status=$?
  ((status <= 1)) || [[ $(jq -r .failure.reason <<<"$answer") =~ ^(undone|incomplete)$ ]] || exit "$status"
  return "$status"
}

# usage: registered true|false
registered() {
  local answer
  answer=$(nacre why "$address" -n "$namespace" -o json) || (($? == 3)) || return 1
  [[ $(jq -s 'any(.[].instances[]; .reported.healthy)' <<<"$answer") == "$1" ]]
}

retry take_offline
sh -c "$stop"
retry registered false    # so that the old registration isn't taken for the new one
sh -c "$start"
retry registered true
retry nacre overrides --clear "$address" -n "$namespace" --reason deployment
