# A lab host is the user's own machine, so commands that manage its services, firewall, network, clock or power never
# run. host.bash, host-program.bash and sudo pass them to src/tools/hosts/steps/manage.ts instead.
_halab_managers='chkconfig chronyc firewall-cmd halt hostnamectl hwclock ifdown ifup init initctl invoke-rc.d ip6tables
  iptables iptables-restore kexec launchctl localectl loginctl machinectl netplan nft nmcli ntpdate poweroff rc-service
  rc-update reboot service setenforce shutdown supervisorctl swapoff swapon systemctl tc telinit timedatectl ufw
  update-rc.d'

# Succeeds if this command line would manage the machine. Some tools do so only with certain arguments.
function _halab_manages {
  case $1 in /etc/init.d/* | /etc/rc.d/*) return 0 ;; esac
  case ${1##*/} in
    date) local IFS=' '; [[ $* == *' -s'* || $* == *--set* ]] ;;
    hostname | ifconfig | ip | route | sysctl) (($# > 1)) && ! _halab_node only-reads "$@" ;;
    *) [[ -n ${1##*/} && " $_halab_managers " == *" ${1##*/}"[[:space:]]* ]] ;;
  esac
}

# _halab_node STEP ARGUMENT...: runs one of src/tools/hosts/steps. Reading extra certificates would slow Node's start.
function _halab_node { NODE_EXTRA_CA_CERTS= "${HALAB_NODE:-node}" -- "${BASH_SOURCE[0]%/*}/../run.cjs" lab-step "$@"; }
