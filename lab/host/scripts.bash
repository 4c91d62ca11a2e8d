# `sh FILE` and `bash FILE` on a lab host, for host.bash and host-program.bash.

# Sets _halab_words to the command that runs the host's script. On Red Hat systems, sh is bash too.
function _halab_script_call {
  local -a _halab_found
  _halab_words=(bash)
  while [[ ${1-} == -* && $1 != -*[!eluvx]* ]]; do _halab_words+=("$1"); shift; done
  if [[ ${1:--} != -* ]] && _halab_read_table; then
    _halab_path read "$1"
    # The lab's hdfs is not a shell script.
    [[ ! ${_halab_found[0]} -ef $HALAB_SCRIPTS/bin/${1##*/} ]] || _halab_words=()
    _halab_words+=("${_halab_found[0]}")
    shift
  fi
  _halab_words+=(${1+"$@"})
}
