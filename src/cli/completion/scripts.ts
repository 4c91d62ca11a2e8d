/**
 * The completion script of each shell. A script calls `halab __complete SHELL WORDS...` (reply.ts), so it never has to
 * be regenerated.
 */

const BASH = `# halab completion for bash. Load it with: eval "$(halab completion bash)"
_halab_complete() {
  local program=$1 paths line
  [[ $program == '~/'* ]] && program=$HOME/\${program:2}
  COMPREPLY=()
  {
    IFS= read -r paths
    while IFS= read -r line; do COMPREPLY+=("$line"); done
  } < <("$program" __complete bash "\${COMP_LINE:0:COMP_POINT}" "$2" 2> /dev/null)
  case $paths in
    file) compopt -o default 2> /dev/null ;;
    directory) compopt -o dirnames 2> /dev/null ;;
  esac
  return 0
}
# bash 3 has no compopt, so it always falls back on file names.
if type compopt > /dev/null 2>&1; then
  complete -F _halab_complete halab
else
  complete -o default -F _halab_complete halab
fi`;

const ZSH = `#compdef halab
# halab completion for zsh. Load it after compinit with: eval "$(halab completion zsh)"
_halab() {
  local program=\${(Q)words[1]}
  local -a lines candidates
  lines=("\${(@f)$(\${program/#\\~/$HOME} __complete zsh "\${(@Q)words[2,CURRENT-1]}" "\${(Q)PREFIX}" 2> /dev/null)}")
  candidates=("\${(@)lines[2,-1]}")
  case $lines[1] in
    file) _files ;;
    directory) _files -/ ;;
    *) _describe halab candidates ;;
  esac
}
if [[ $funcstack[1] == _halab ]]; then
  _halab "$@"
else
  (( $+functions[compdef] )) || { autoload -Uz compinit && compinit }
  compdef _halab halab
fi`;

const FISH = `# halab completion for fish. Load it with: halab completion fish | source
function __halab_complete
    set -l words (commandline -opc)
    set -l partial (commandline -ct)
    set -l program (string replace -r '^~/' $HOME/ -- $words[1])
    set -e words[1]
    set -l lines ($program __complete fish $words "$partial" 2> /dev/null)
    switch "$lines[1]"
        case file
            __fish_complete_path "$partial"
        case directory
            __fish_complete_directories "$partial"
        case '*'
            string join \\n -- $lines[2..]
    end
end
complete -c halab -e
complete -c halab -f -a '(__halab_complete)'`;

export const SCRIPTS = { bash: BASH, zsh: ZSH, fish: FISH } as const;

export type Shell = keyof typeof SCRIPTS;
