#!/usr/bin/env bash
# Usage: workstation.bash    Run by workstation.ts, as pid 1 of new network, mount, UTS and pid namespaces.
# The workstation has the machine's files, the bridge and a private /run. The hosts' namespaces are nested in its own,
# so the kernel removes the whole bed when this script exits. It exits when its standard input is closed.
set -euo pipefail
here=$(dirname "$0")

mount -t tmpfs -o mode=755 run /run
mkdir -p /run/bed/{keys,logs,tmp,work}
mount --bind -o ro "$here/etc/hosts" /etc/hosts
for key in host root admin hdfs; do ssh-keygen -q -t ed25519 -N '' -C "$key" -f "/run/bed/keys/$key"; done
echo "* $(< /run/bed/keys/host.pub)" > /run/bed/keys/known_hosts

hostname workstation
ip link set lo up
ip link add switch type bridge
ip address add 192.0.2.254/24 dev switch
ip link set switch up

echo ready
read -r || true
