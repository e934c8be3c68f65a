#compdef binnacle
# zsh runs this at the first tab after "binnacle". The script registers itself for later ones.
# It needs an alias, and zsh turns those off while it completes.
setopt local_options aliases
source /usr/share/bash-completion/completions/binnacle
_bash_complete -o default -F _complete_binnacle
