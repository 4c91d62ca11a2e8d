#!/usr/bin/env bash
# Usage: boot-host.bash HOSTNAME HADOOP_HOME JAVA_HOME JARS    Run by add-host.bash, as pid 1 of the host's namespaces.
# Builds the host's file system in memory, and becomes its init. Of the machine, it sees the system's programs, a
# copy-on-write /etc and the directories in the arguments. It can write to none of them.
set -euo pipefail
here=$(dirname "$0")
name=$1 hadoop_home=$2 java_home=$3 jars=$4
keys=/run/bed/keys
# These are the IDs in etc/passwd.
hdfs=2001 zookeeper=2002 admin=2003

# volume PATH [OWNER]: mounts an empty volume.
volume() {
  mkdir -p "./$1"
  mount -t tmpfs -o "size=1g,mode=755,uid=${2:-0},gid=${2:-0}" volume "./$1"
}

# share SOURCE PATH: makes a directory of the workstation readable on the host.
share() {
  mkdir -p "./$2"
  mount --bind -o ro "$1" "./$2"
}

# owned OWNER PATH...: creates directories.
owned() { install -d -o "$1" -g "$1" "${@:2}"; }

# account NAME ID HOME: authorizes the key of that name.
account() {
  owned "$2" "./$3" "./$3/.ssh"
  install -o "$2" -g "$2" -m 600 "$keys/$1.pub" "./$3/.ssh/authorized_keys"
}

make_system() {
  local directory device
  for directory in usr bin sbin lib lib64; do
    if [[ -L /$directory ]]; then cp -P "/$directory" .
    elif [[ -d /$directory ]]; then share "/$directory" "$directory"; fi
  done
  volume usr/local
  mkdir -p proc sys dev/pts run/sshd var/log
  mkdir -m 1777 tmp var/tmp dev/shm
  ln -s /run var/run
  mount -t proc proc proc
  mount -t sysfs -o ro sysfs sys
  mount -t devpts -o newinstance,ptmxmode=666 devpts dev/pts
  for device in null zero full random urandom tty; do
    touch "dev/$device"
    mount --bind "/dev/$device" "dev/$device"
  done
  ln -s pts/ptmx dev/ptmx
  ln -s /proc/self/fd dev/fd
  ln -s fd/0 dev/stdin
  ln -s fd/1 dev/stdout
  ln -s fd/2 dev/stderr
}

make_etc() {
  mkdir -p etc ../upper ../work
  mount -t overlay -o "lowerdir=/etc,upperdir=$PWD/../upper,workdir=$PWD/../work" etc etc
  rm -rf etc/{ssh,profile.d,supervisor,sudoers.d,shadow,gshadow}
  cp -R --remove-destination --no-preserve=mode "$here/etc/." etc
  chmod 440 etc/sudoers
  sed 's/:.*/:*:::::::/' etc/passwd > etc/shadow
  install -m 600 "$keys/host" etc/ssh/ssh_host_ed25519_key
  install -m 644 "$keys/known_hosts" etc/ssh/ssh_known_hosts
}

make_homes() {
  volume home
  account root 0 root
  account admin "$admin" home/admin
  account hdfs "$hdfs" home/hdfs
  install -o "$hdfs" -g "$hdfs" -m 600 "$keys/hdfs" home/hdfs/.ssh/id_ed25519
}

make_data_volumes() {
  # The first name directory is a mount point. The second has a parent that hdfs cannot write to.
  volume data/1 "$hdfs"
  mkdir -m 700 data/1/lost+found
  volume data/2
  owned "$hdfs" data/2/name
  volume data/journal "$hdfs"
  volume data/blocks "$hdfs"
  volume data/zookeeper "$zookeeper"
}

install_hadoop() {
  local conf=opt/hadoop/etc/hadoop
  share "$java_home" opt/java
  share "$hadoop_home" opt/hadoop
  # The class archive is valid only with the jars at the paths where it was made.
  share "$jars" "$jars"
  volume "$conf"
  cp -R --no-preserve=mode "$here/conf/." "$conf"
  chmod 400 "$conf/container-executor.cfg"
  owned "$hdfs" var/log/hadoop run/hadoop
  install -D "$here/watchdog.bash" usr/local/bin/namenode-watchdog
}

umask 022
hostname "$name"
mkdir "/run/bed/$name"
mount -t tmpfs -o mode=755 disk "/run/bed/$name"
cd "/run/bed/$name"
volume root
cd root
make_system
make_etc
make_homes
make_data_volumes
install_hadoop

mkdir old
pivot_root . old
cd /
umount --lazy /old
rmdir /old
exec tini -- /usr/sbin/sshd -D -e
