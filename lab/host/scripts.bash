# `sh FILE` and `bash FILE` on a lab host, for host.bash and host-program.bash.

# Sets _halab_words to the command that runs the host's script. On Red Hat systems, sh is bash too.
function _halab_script_call {
  local -a _halab_found
  local kinds= rest=
  _halab_words=(bash)
  # Over ssh, host.bash reads the profiles of a login or interactive shell (profiles.bash).
  while [[ -n ${HALAB_REMOTE-} && (${1-} == --login || ${1-} == -?* && $1 != -*[!ceilsuvx]*) ]]; do
    [[ $1 == --login ]] && kinds+=l || kinds+=${1//[!il]/} rest+=${1//[-il]/}
    shift
  done
  [[ -z $rest ]] || set -- "-$rest" ${1+"$@"}
  case $kinds in
    *i*) _halab_words=(env "HALAB_READS_PROFILES=$kinds" bash --rcfile "$HALAB_SCRIPTS/host.bash" -i) ;;
    *l*) _halab_words=(env "HALAB_READS_PROFILES=$kinds" bash --noprofile -l) ;;
  esac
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
