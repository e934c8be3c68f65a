#!/bin/sh
# Compiles what the clients in Go are made of into Go's cache, in the time that the
# build's other tests leave over. The tests that need the programs build them from there, in seconds.
# Usage: compile.sh COMPATIBILITY-FOLDER
cd "$1" || exit
# The compiler takes more memory and less time. What it writes is the same.
export GOGC=400
compile() {
  (cd "go/$1" && shift && nice -n 19 go build -p 1 -trimpath -ldflags '-s -w' -o /dev/null "$@") > /dev/null 2>&1
}
if command -v go > /dev/null; then
  # The modules that manifests are read from are fetched first: that takes no processor time.
  (cd go/manifests && sed -n 's/^\t\([^ ]*\) v.*/\1/p' go.mod | xargs go mod download) > /dev/null 2>&1
  compile kubectl .
  compile clientgo .
  compile kubelet .
  compile newest ./helm
  compile newest ./controllers
fi
