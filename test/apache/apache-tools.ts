/** A directory with an `hdfs` that runs Apache's own clients. getconf and the daemon scripts stay the lab's. */
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { shellWord } from '../../src/base/shell-word.js';
import { cacheDirectory } from '../../src/cluster/runtime/apache/release.js';
import { answeredBy, labHdfs, RUN_LAB_HDFS } from '../runbook/resident-commands.js';
import { ToolJvm } from './apache.js';
import { jvmOptions } from './jvm.js';

const TOOLS = 'org.apache.hadoop.hdfs.tools';
const RELEASES = cacheDirectory(process.env);

/** Hadoop reads the site files for each command, so one JVM of a release can serve every host in turn. */
function residentClient(version, hostsFile) {
  const conf = mkdtempSync(join(tmpdir(), 'client-'));
  const classpath = version === '3.3.6' ? 'hadoop' : join(RELEASES, `hadoop-${version}`);
  const jvm = new ToolJvm({ classpath, conf, properties: { 'jdk.net.hosts.file': hostsFile } });
  let last = Promise.resolve();
  function run(hostConf, input, tool, ...words) {
    last = last.then(() => {
      for (const name of ['core-site.xml', 'hdfs-site.xml'])
        writeFileSync(join(conf, name), readFileSync(join(hostConf, name)));
      return jvm.run(tool, words, `${input}\n`);
    });
    return last;
  }
  return { run, end: () => jvm.end() };
}

function serveClients() {
  const clients = new Map();
  onTestFinished(async () => {
    for (const client of clients.values()) await client.end();
  });
  return answeredBy((version, hostsFile, ...call) => {
    if (!clients.has(version)) clients.set(version, residentClient(version, hostsFile));
    return clients.get(version).run(...call);
  });
}

/**
 * For one test and one lab. The clients are those of 3.3.6, or of the release that a rehearsal has installed. `conf`
 * replaces the host's. Unless they are `resident`, each call starts a JVM with the caller's environment.
 */
export async function apacheTools({
  directory = mkdtempSync(join(tmpdir(), 'tools-')),
  conf = '',
  resident = true,
} = {}) {
  const calls = join(directory, 'calls');
  const options = jvmOptions('hadoop', ['CONFIGURATION']).map(shellWord).join(' ');
  const text = `#!/bin/bash -p
    conf=${shellWord(conf)} resident=${resident}
    case $1 in
      haadmin) class=${TOOLS}.DFSHAAdmin ;;
      dfsadmin) class=${TOOLS}.DFSAdmin ;;
      fsck) class=${TOOLS}.DFSck ;;
      # These write to the caller's /dev/stdout.
      oev) class=${TOOLS}.offlineEditsViewer.OfflineEditsViewer resident=false ;;
      oiv) class=${TOOLS}.offlineImageViewer.OfflineImageViewerPB resident=false ;;
      *) ${resident ? await labHdfs() : RUN_LAB_HDFS} ;;
    esac
    conf=\${conf:-$HADOOP_CONF_DIR}
    version=$("$HALAB_ROOT/halab-runbook/hdfs" version 2> /dev/null || echo Hadoop 3.3.6)
    echo "$1 $version" >> ${shellWord(calls)}
    shift
    hosts=$HALAB_DIR/homes/m1/jvm/jn1/hosts version=\${version#* }
    if $resident; then
      [[ $* != *--forcemanual* ]] || read -r answer
      set -- "$version" "$hosts" "$conf" "$answer" "$class" "$@"
      ${resident ? await serveClients() : ''}
    fi
    hosts=-Djdk.net.hosts.file=$hosts jars=${shellWord(RELEASES)}/hadoop-$version
    [[ $version != 3.3.6 ]] || exec java "$hosts" ${options.replace('CONFIGURATION', '"$conf"')} "$class" "$@"
    exec java "$hosts" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$jars/*:$conf" "$class" "$@"
  `;
  writeFileSync(join(directory, 'hdfs'), text, { mode: 0o755 });
  return { programs: directory, used: () => [...new Set(readFileSync(calls, 'utf8').trim().split('\n'))] };
}
