# Part of host.bash: a lab host is the user's own machine, so commands that manage its services, firewall, network,
# clock or power are refused.
_halab_managers='chkconfig chronyc firewall-cmd halt hostnamectl hwclock ifdown ifup init initctl invoke-rc.d ip6tables
  iptables iptables-restore kexec launchctl localectl loginctl netplan nft nmcli ntpdate poweroff rc-service rc-update
  reboot service setenforce shutdown swapoff swapon systemctl tc telinit timedatectl ufw update-rc.d'
# These are refused only with the arguments that change something.
_halab_tools='date ifconfig ip route sysctl'

# Succeeds if this command line would manage the machine.
function _halab_manages {
  local IFS=' '
  case $1 in /etc/init.d/* | /etc/rc.d/*) return 0 ;; esac
  case "${1##*/} ${*:2} " in
    'date '*'--set'* | 'date -s'* | 'date '*' -s'*) return 0 ;;
    'hostname '[!-\ ]* | 'ifconfig '[!-]*' '?*) return 0 ;;
    'sysctl '*=* | 'sysctl -p'* | 'sysctl '*--system* | 'sysctl '*--load*) return 0 ;;
    'ip '* | 'route '*)
      case " $* " in *' add '* | *' change '* | *' del'* | *' flush '* | *' replace '* | *' set '*) return 0 ;; esac
      ;;
  esac
  [[ -n ${1##*/} && " ${_halab_managers//$'\n'/} " == *" ${1##*/} "* ]]
}

# The same for any command in a line that another program would run, such as `bash -c` or `env`.
function _halab_line_manages {
  local IFS=$' \t\n' line
  local -a words
  line=$*
  read -r -d '' -a words <<< "${line//[;&|()\`\"\']/ }" || :
  set -- ${words[@]+"${words[@]}"}
  while (($# > 0)); do
    _halab_manages "$@" && return 0
    shift
  done
  return 1
}

function _halab_refuse {
  local IFS=' ' advice='A lab needs no such change. `halab help` lists the faults that it can simulate'
  case " ${1##*/} ${*:2} " in
    *' halt '* | *' init '* | *' poweroff '* | *' reboot '* | *' shutdown '*)
      advice="To simulate it, run: halab kill $HALAB_HOST --power-loss" ;;
    *stop*[nN]etwork* | *restart*[nN]etwork* | *network*stop* | *' ifdown '* | *' down '*)
      advice="To simulate it, run: halab net isolate $HALAB_HOST" ;;
    *hadoop* | *hdfs* | *zookeeper*) advice='Use `hdfs --daemon` or `zkServer.sh` instead' ;;
  esac
  echo "${1##*/}: refused, because $HALAB_HOST is this machine. $advice" >&2
  return 1
}

function _halab_guarded {
  if _halab_manages "$@"; then _halab_refuse "$@"
  else command "$@"; fi
}

# Bash looks for a function before it looks for a file, also if the name has slashes.
_halab_rest=
for _halab_name in $_halab_managers $_halab_tools; do
  for _halab_place in '' /bin/ /sbin/ /usr/bin/ /usr/sbin/; do
    _halab_rest+="function $_halab_place$_halab_name { _halab_guarded $_halab_place$_halab_name \"\$@\"; };"
  done
done
for _halab_name in /etc/init.d/{firewalld,iptables,network,networking,ntp,ntpd,ssh,sshd,ufw}; do
  _halab_rest+="function $_halab_name { _halab_refuse $_halab_name \"\$@\"; };"
done
eval "$_halab_rest"
unset _halab_place
