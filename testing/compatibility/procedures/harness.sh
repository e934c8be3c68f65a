# Runs the script in the first argument with the functions below; see README.md.
#
# ProceduresIT starts this in namespaces of its own, in a folder that has blocks/PAGE/NUMBER for each code block in docs/.
# A line of the script that fails is reported with the last output, and the script goes on.

# shellcheck disable=SC2317,SC2329 # the sourced script calls these functions
set -o pipefail
export WORK=$PWD
OUTPUT=$WORK/output
mkdir -p tmp etc/binnacle
touch "$OUTPUT" servers
ip link set lo up || exit
# The first process of a namespace ignores signals that it does not handle.
trap 'exit 143' TERM INT

# page NAME: takes the following blocks from the page NAME, a path below docs/ without ".md".
page() {
  PAGE=$1
}

# save TEXT FILE [OLD=NEW]...: writes the first block that contains TEXT to FILE, with placeholders replaced.
# Paths below /tmp, /etc and /var are moved into the script's folder.
save() {
  local blocks text change
  mapfile -t blocks < <(grep --files-with-matches --fixed-strings -e "$1" "$WORK/blocks/$PAGE"/*)
  ((${#blocks[@]})) || { echo "$PAGE.md has no such block" > "$OUTPUT"; return 1; }
  text=$(sed -E "s#( \"?)/(tmp|etc|var)/#\1$WORK/\2/#g" "${blocks[0]}")
  for change in "${@:3}"; do
    [[ $text == *"${change%%=*}"* ]] || { echo "the block has no ${change%%=*}" > "$OUTPUT"; return 1; }
    text=${text//"${change%%=*}"/"${change#*=}"}
  done
  printf '%s\n' "$text" > "$2"
}

# [failing=N] run TEXT [OLD=NEW]...: runs that block in this shell. All of its commands must succeed, or all but N.
# In a block with prompts, lines that begin with "Error" or "error" must be printed.
run() {
  local block=$WORK/block errors=() error failed=0
  save "$1" "$block" "${@:2}" || return
  if grep --quiet '^\$ ' "$block"; then
    mapfile -t errors < <(grep '^[Ee]rror' "$block")
    sed --in-place -E '/^[Ee]rror/d; s/^\$ //' "$block"
  fi
  # Otherwise a last command that fails would count again, as the status of the block.
  echo true >> "$block"
  trap 'echo "[failed: $BASH_COMMAND]"; failed=$((failed + 1))' ERR
  # shellcheck source=/dev/null
  source "$block" > "$OUTPUT" 2>&1
  trap - ERR
  for error in "${errors[@]}"; do
    printed "$error" || return
  done
  ((failed == ${failing:-0}))
}

# printed TEXT: the last block or command has printed TEXT.
printed() {
  grep --quiet --fixed-strings -e "$1" "$OUTPUT"
}

# sample TEXT: likewise, and the page shows TEXT in a block.
sample() {
  save "$1" /dev/null && printed "$1"
}

# quietly COMMAND...: the command succeeds.
quietly() {
  "$@" > "$OUTPUT" 2>&1
}

# prints TEXT COMMAND...: the command succeeds and prints TEXT.
prints() {
  quietly "${@:2}" && printed "$1"
}

# refuses TEXT COMMAND...: the command fails and prints TEXT.
refuses() {
  ! quietly "${@:2}" && printed "$1"
}

# explained MESSAGE COMMAND...: the command fails with a message that the page quotes. Words in capitals stand for anything.
explained() {
  local pattern
  pattern=$(sed -E 's/\b[A-Z]+\b/.*/g' <<< "$1")
  grep --quiet --fixed-strings -e "\`$1\`" "$DOCS/$PAGE.md" || { echo "$PAGE.md does not quote it" > "$OUTPUT"; return 1; }
  ! quietly "${@:2}" && grep --quiet -e "$pattern" "$OUTPUT"
}

# eventually COMMAND...: the command succeeds within half a minute.
eventually() {
  local deadline=$((SECONDS + 30))
  until "$@"; do
    ((SECONDS < deadline)) || return
    sleep 0.2
  done
}

# stop [DATA]: ends the server of a data directory by SIGTERM, or all servers and proxies.
stop() {
  local processes process
  if (($#)); then
    processes=$(< "$1/lock")
  else
    processes=$(< "$WORK/servers")
    : > "$WORK/servers"
  fi
  # shellcheck disable=SC2086 # a list of process IDs
  kill $processes 2> /dev/null
  for process in $processes; do
    eventually test ! -e "/proc/$process" || return
  done
}

# as_token TOKEN ARGUMENT...: kubectl with nothing but a token, at the server of DATA.
as_token() {
  kubectl --kubeconfig /dev/null --server https://127.0.0.1:6443 --certificate-authority DATA/pki/ca.crt \
    --token "$1" "${@:2}"
}

export KUBECONFIG=$WORK/DATA/admin.kubeconfig
problems=0
script=$1
report() {
  problems=$((problems + 1))
  echo "FAILED at line $1: $(sed --quiet "$1p" "$script")"
  tail --lines=15 "$OUTPUT" | cut --characters=-400 | tr --delete --complement '[:print:]\n\t' | sed 's/^/    /'
}
trap 'report $LINENO' ERR
# shellcheck source=/dev/null
source <(cat "$script"; echo true)
exit $((problems > 0))
