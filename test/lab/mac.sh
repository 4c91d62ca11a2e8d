#!/bin/bash
# Run by mac.live.test.ts. Prints one line for each observation.
set -u
work=$(mktemp -d)
export PATH=$(cd "$(dirname "$0")/../../lab/bin" && pwd):$PATH XDG_STATE_HOME=$work/state HALAB_DIR="$work/实验 lab"
cd "$work" || exit
others=
trap 'halab down --wipe > /dev/null 2>&1; [ -z "$others" ] || kill "$others"; rm -rf "$work"' EXIT
: > reached
if [ -d /.mac ]; then
  node -e 'for (const port of [2181, 8080, 8088, 9000, 50070])
    net.createServer((socket) => console.log(port, !socket.destroy())).listen(port, "127.0.0.1")' > reached &
  others=$!
fi
# Killed processes close their connections, so no short timer is needed.
halab up --datanodes 0 --scripts run \
  --set 'dfs.ha.fencing.methods=shell(ssh $target_host pkill -9 -f NameNode || /bin/true)' \
  --profile fast --set ha.zookeeper.session-timeout.ms=60000 --set maxSessionTimeout=60000 \
  --set ha.health-monitor.rpc-timeout.ms=60000 --set 4lw.commands.whitelist='*' >&2 || exit

printf '#!/bin/bash\n/bin/true && /opt/hadoop/bin/hdfs getconf -namenodes\n' > script && chmod +x script
echo "platform: $(node -p process.platform)"
halab shell m1 -c '
  hdfs dfs -mkdir hdfs://localhost:9000/dir
  echo "hdfs by name: /$(hdfs dfs -stat %n hdfs://M1:9000/dir)"
  hdfs dfs -ls hdfs://m1:8088/ 2>&1 | grep -q "no role of m1 has port 8088" && echo "hdfs, other port: refused"
  echo "zkCli by name: $(zkCli.sh -server m2:2181,m3 ls / | tail -n 1)"
  echo "curl by name: $(curl -s http://m1:50070/isActive)"
  curl -s localhost:8080/commands/ruok | grep -q ruok && echo "curl, localhost: imok"
  curl -s m2:8088; echo "curl, other port: exit $?"
  echo "nc by name: $(echo ruok | nc m2 2181)"
  nc -z m3 9000 2> /dev/null; echo "nc, port of another host: exit $?"
  echo "namenodes: $(./script)"
  echo "directories of m2: $(ssh m2 ls /root/hdfs)"
  [ $(fuser 9000/tcp 2> /dev/null) = "$(cat "$HALAB_DIR/pids/nn1.pid")" ] && echo "fuser finds nn1: yes"
'
journal=root/journalnode/data/hdfs-cluster
halab stop jn1 >&2 && rm -r "$HALAB_DIR/m1/$journal" && cp -Rp "$HALAB_DIR/m2/$journal" "$HALAB_DIR/m1/$journal" &&
  halab start jn1 >&2 && echo 'copied journal: started'
halab shell m3 -c '
  active() { hdfs haadmin -getAllServiceState 2> /dev/null | grep -w active | cut -d : -f 1; }
  ssh "$(active)" pkill -9 -f NameNode && hdfs dfs -mkdir /after
  echo "active after the kill: $(active)"
'
echo "other programs reached: $(grep . reached || echo none)"
