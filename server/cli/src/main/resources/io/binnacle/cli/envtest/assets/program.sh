#!/bin/sh
# @PROGRAM@ for envtest, served by Binnacle.
for argument; do
  case $argument in
    --help | -help | -h)
      cat <<'HELP'
@HELP@
HELP
      exit 0
      ;;
    --version)
      echo 'Kubernetes @VERSION@'
      exit 0
      ;;
  esac
done
