# A lab host is the user's own machine, so commands that manage its services, firewall, network, clock or power never
# run. host.bash, host-program.bash and sudo apply this.
# These act on the host's roles instead (src/tools/hosts/services).
_halab_services='halt poweroff reboot service shutdown supervisorctl systemctl'
_halab_managers="$_halab_services chkconfig chronyc firewall-cmd hostnamectl hwclock ifdown ifup init initctl
  invoke-rc.d ip6tables iptables iptables-restore kexec launchctl localectl loginctl machinectl netplan nft nmcli ntpdate
  rc-service rc-update setenforce swapoff swapon tc telinit timedatectl ufw update-rc.d"
# These are refused only with the arguments that change something.
_halab_tools='date ifconfig ip route sysctl'

# Succeeds if this command line would manage the machine.
function _halab_manages {
  local IFS=' '
  case $1 in /etc/init.d/* | /etc/rc.d/*) return 0 ;; esac
  [[ " $_halab_tools hostname " != *" ${1##*/} "* ]] || case "${1##*/} ${*:2} " in
    'date '*'--set'* | 'date -s'* | 'date '*' -s'*) return 0 ;;
    'hostname '[!-\ ]* | 'ifconfig '[!-]*' '?*) return 0 ;;
    'sysctl '*=* | 'sysctl -p'* | 'sysctl '*--system* | 'sysctl '*--load*) return 0 ;;
    'ip '* | 'route '*)
      case " $* " in *' add '* | *' change '* | *' del'* | *' flush '* | *' replace '* | *' set '*) return 0 ;; esac
      ;;
  esac
  [[ -n ${1##*/} && " $_halab_managers " == *" ${1##*/}"[[:space:]]* ]]
}

# _halab_node STEP ARGUMENT...: runs one of src/tools/hosts/steps. Reading extra certificates would slow Node's start.
function _halab_node { NODE_EXTRA_CA_CERTS= "${HALAB_NODE:-node}" "${BASH_SOURCE[0]%/*}/../run.cjs" lab-step "$@"; }
