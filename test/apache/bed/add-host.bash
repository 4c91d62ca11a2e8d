#!/usr/bin/env bash
# Usage: add-host.bash NAME HOSTNAME HADOOP_HOME JAVA_HOME JARS    Run on the workstation.
# Connects a network namespace to the bridge, and boots a host in it.
set -euo pipefail
here=$(dirname "$0")
name=$1
read -r address _ < <(getent hosts "$name")

ip netns add "$name"
ip link add "$name" type veth peer name eth0 netns "$name"
ip link set "$name" master switch up
ip -netns "$name" address add "$address/24" dev eth0
ip -netns "$name" link set eth0 up
ip -netns "$name" link set lo up

# In a cgroup namespace, the daemons do not appear to belong to a service that happens to run the tests.
setsid --fork env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin \
  nsenter --net="/run/netns/$name" unshare --mount --uts --ipc --cgroup --pid --fork \
  bash "$here/boot-host.bash" "${@:2}" < /dev/null > "/run/bed/logs/$name" 2>&1

for ((attempt = 0; attempt < 600; attempt++)); do
  if ip netns exec "$name" ss -Hltn 'sport = 22' | grep -q .; then exit; fi
  sleep 0.1
done
echo "sshd did not start on $name:" >&2
cat "/run/bed/logs/$name" >&2
exit 1
