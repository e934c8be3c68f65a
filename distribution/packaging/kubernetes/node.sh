#!/bin/sh
# Starts a node in its Pod. A node without data waits until it is told to begin the cluster or to join it: one that began
# by itself would, after the loss of its volume, be a second and empty cluster behind the same Service.
set -eu
umask 077
# Variables for the first start. They are in memory, and go with the Pod.
entrance=/run/binnacle/entrance

case ${1-} in
  wait)
    if [ -z "$(ls -A "$BINNACLE_DATA_DIR/store" 2> /dev/null)" ]; then
      echo 'this server has no data; waiting for "node.sh init" or "node.sh join" (docs/operations/install.md)'
      # The first process of a container ignores signals that it does not handle.
      trap 'exit 1' TERM
      until [ -s $entrance ]; do sleep 1; done
    fi
    ;;
  init)
    echo BINNACLE_INIT=true > $entrance
    ;;
  join)
    read -r line || true
    if ! echo "$line" | grep -Eqx '[a-z0-9]{6}\.[a-z0-9]{16} sha256:[0-9a-f]{64}'; then
      echo 'node.sh: standard input must be the line that "binnacle member token" prints' >&2
      exit 2
    fi
    echo "BINNACLE_JOIN=https://binnacle:6443 BINNACLE_TOKEN=${line% *} BINNACLE_CA_HASH=${line#* }" > $entrance
    ;;
  serve)
    if [ -s $entrance ]; then
      set -a
      # shellcheck source=/dev/null
      . $entrance
    fi
    exec binnacle server
    ;;
  *)
    echo 'usage: node.sh wait|init|join|serve' >&2
    exit 2
    ;;
esac
