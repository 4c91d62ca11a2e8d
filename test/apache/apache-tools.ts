/** A directory with an `hdfs` that runs Apache's own clients. getconf and the daemon scripts stay the lab's. */
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { shellWord } from '../../src/base/shell-word.js';
import { cacheDirectory } from '../../src/cluster/runtime/apache/release.js';
import { jvmOptions } from './jvm.js';

/** The clients are those of 3.3.6, or of the release that a rehearsal has installed. `conf` replaces the host's. */
export function apacheTools({ directory = mkdtempSync(join(tmpdir(), 'tools-')), conf = '' } = {}) {
  const calls = join(directory, 'calls');
  const options = jvmOptions('hadoop', ['CONFIGURATION']).map(shellWord).join(' ');
  const tools = 'org.apache.hadoop.hdfs.tools';
  const text = `#!/bin/sh
    conf='${conf}'
    case $1 in
      haadmin) class=${tools}.DFSHAAdmin ;;
      dfsadmin) class=${tools}.DFSAdmin ;;
      fsck) class=${tools}.DFSck ;;
      oev) class=${tools}.offlineEditsViewer.OfflineEditsViewer ;;
      *) PATH=\${PATH#*:} exec hdfs "$@" ;;
    esac
    conf=\${conf:-$HADOOP_CONF_DIR}
    version=$("$HALAB_ROOT/halab-runbook/hdfs" version 2> /dev/null || echo Hadoop 3.3.6)
    echo "$1 $version" >> ${shellWord(calls)}
    shift
    hosts=-Djdk.net.hosts.file=$HALAB_DIR/homes/m1/jvm/jn1/hosts
    [ "$version" != 'Hadoop 3.3.6' ] || exec java "$hosts" ${options.replace('CONFIGURATION', '"$conf"')} "$class" "$@"
    jars=${shellWord(cacheDirectory(process.env))}/hadoop-\${version#* }
    exec java "$hosts" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$jars/*:$conf" "$class" "$@"
  `;
  writeFileSync(join(directory, 'hdfs'), text, { mode: 0o755 });
  return { programs: directory, used: () => [...new Set(readFileSync(calls, 'utf8').trim().split('\n'))] };
}
