# shellcheck shell=bash disable=SC2034
# Where install-tools puts the pinned linters and lint finds them. Source this file from the repository's root.
# Each directory's name depends on what is pinned, so a new pin requires a new installation and
# checkouts with different pins do not interfere.

actionlint_version=v1.7.12
python_requirements=testing/build-tools/linters/requirements.txt
# ESLint resolves the imports of its configuration relative to that file, so the file is installed too.
node_files=(testing/compatibility/page/{package.json,package-lock.json,eslint.config.js})

fingerprint() {
  cat "$@" | cksum | cut -d ' ' -f 1
}

tools=${BINNACLE_TOOLS:-${XDG_CACHE_HOME:-$HOME/.cache}/binnacle-tools}
python_tools=$tools/python-$(fingerprint "$python_requirements")
node_tools=$tools/node-$(fingerprint "${node_files[@]}")
go_tools=$tools/actionlint-$actionlint_version
