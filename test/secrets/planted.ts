/** A user's files with a different secret in every kind of input, and the search for those secrets. */
import { cpSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { SeededRandom } from '../../src/base/prng.js';

/** Each secret has one of these alphabets, so that no rule can rely on what a password looks like. */
const ALPHABETS = ['bcdfghjkmnpqrstvwxz', '0123456789', 'BCDFGHJKMNPQbcdfghjkmnpq23456789'];
const LENGTH = 16;
/** Hadoop shortens a command to its first 8 and last 9 characters, so a part of a secret counts too. */
const PART = 8;

export class Planted {
  readonly #secrets = new Map<string, string>();
  readonly #random: SeededRandom;
  readonly #seed: number;

  constructor(seed: number) {
    this.#seed = seed;
    this.#random = new SeededRandom(seed);
  }

  /** The secret of this input. */
  of(input: string): string {
    const alphabet = ALPHABETS[(this.#secrets.size + this.#seed) % ALPHABETS.length];
    const draw = () => Array.from({ length: LENGTH }, () => alphabet[this.#random.below(alphabet.length)]).join('');
    return this.#secrets.getOrInsertComputed(input, draw);
  }

  /** Replaces each `@@input@@`. */
  fill(text: string): string {
    return text.replace(/@@([^@]+)@@/g, (_all, input) => this.of(input));
  }

  /** The inputs whose secrets are in `text`. */
  foundIn(text: string): string[] {
    const has = (secret) => text.includes(secret.slice(0, PART)) || text.includes(secret.slice(-PART));
    return [...this.#secrets].flatMap(([input, secret]) => (has(secret) ? input : []));
  }
}

const property = (name, value) => `<property><name>${name}</name><value>${value}</value></property>\n`;

/** The user's files by their path, and what is added to the default cluster's. `$HERE` is the user's directory. */
const FILES = {
  'conf/core-site.xml': [
    property('fs.obs.secret.key', '@@unknown key@@'),
    property('fs.azure.sas.data.account.host', 'sv=2020&amp;sig=@@key that ends like a harmless one@@'),
    property('hadoop.security.group.mapping.ldap.bind.password', '@@declared key@@'),
    property('site.database.url', 'jdbc:mysql://db:3306/x?password=@@query of a URL@@'),
    property('site.proxy.url', 'http://admin:@@login of a URL@@@proxy:3128'),
    property('site.from.environment', `\${env.PLANTED}`),
    property('ha.zookeeper.auth', 'digest:hdfs:@@ha.zookeeper.auth@@'),
    property('ha.zookeeper.acl', 'world:anyone:rwcda,digest:hdfs:@@ha.zookeeper.acl@@:rwcda'),
    property('net.topology.script.file.name', '$HERE/bin/racks'),
    property('net.topology.script.token', '@@key of the topology script@@'),
    '<property><name>site.twice</name><value>@@dropped value@@</value><value>b</value></property>\n',
    '<xi:include xmlns:xi="http://www.w3.org/2001/XInclude" href="included.xml"/>\n',
  ].join(''),
  'conf/included.xml': `<configuration>${property('fs.cos.userinfo', '@@included file@@')}</configuration>`,
  'conf/hdfs-site.xml': [
    property('dfs.namenode.rpc-adress', '@@misspelt key@@'),
    property('dfs.ha.fencing.methods', 'shell(overridden -P @@overridden fence@@)'),
    property(
      'dfs.ha.fencing.methods.hdfs-cluster',
      `# shell(old -P @@comment of a fence@@)
       shell(bin/fence -P @@fence with a comma@@,@@after a comma@@)
       shell($HERE/bin/fence fail @@failing fence@@)
       shell(KEY=@@variable of a fence@@ $HERE/bin/fence $target_host -P@@fence option@@ @@fence operand@@)`,
    ),
  ].join(''),
  'conf/zoo.cfg': `# old.password=@@comment of zoo.cfg@@
ssl.keyStore.password=@@zoo.cfg@@ # a comment
site.key=@@overridden line of zoo.cfg@@
site.key=@@unknown key of zoo.cfg@@
DigestAuthenticationProvider.superDigest=super:@@superDigest@@
4lw.commands.whitelist=*
`,
  'conf/jaas.conf':
    'Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_hdfs="@@JAAS file@@"; };\n',
  'conf/java.env': `SERVER_JVMFLAGS="-Djava.security.auth.login.config=$HERE/conf/jaas.conf -Dsite.key=@@java.env@@"
own-login @@command of java.env@@
`,
  'conf/hadoop-env.sh': `export HADOOP_CREDSTORE_PASSWORD=@@hadoop-env.sh@@
export HADOOP_OPTS="-Dsite.key=@@property of hadoop-env.sh@@ -Dsite.host=$(hostname)"
true || own-login --user hdfs \\
  @@continued line@@ $(hostname)
`,
  'bin/own-login': '#!/bin/sh\n',
  'bin/racks': '#!/bin/sh\nfor host; do echo /rack; done\n',
  // Like many scripts, it traces itself.
  'bin/fence': `#!/bin/bash
echo "$*" >> $HERE/private/fenced
echo "powering off $*, logged in as $ha_zookeeper_auth"
echo "key $KEY" >&2
[ "$1" != fail ]
`,
  'compose/compose.yaml': `services:
  m1: &host
    image: apache/hadoop:3.3.6
    command: own-login @@command of a service@@
    env_file: hadoop.env
    environment:
      DATABASE: "@@environment of a service@@"
      CORE-SITE.XML_site.key: \${FROM_DOT_ENV}
    healthcheck: {test: "curl -u admin:@@health check@@ localhost"}
  m2: *host
  m3: *host
`,
  'compose/.env': 'FROM_DOT_ENV=@@.env@@\n',
  'compose/hadoop.env': [
    'CORE-SITE.XML_fs.defaultFS=hdfs://c',
    'CORE-SITE.XML_ha.zookeeper.quorum=m3:2181',
    'CORE-SITE.XML_fs.oss.accessKeySecret=@@env_file@@',
    ...[
      ...['dfs.nameservices=c', 'dfs.ha.namenodes.c=nn1,nn2', 'dfs.ha.automatic-failover.enabled=true'],
      ...['dfs.namenode.rpc-address.c.nn1=m1:8020', 'dfs.namenode.rpc-address.c.nn2=m2:8020'],
      'dfs.namenode.shared.edits.dir=qjournal://m3:8485/c',
      'dfs.ha.fencing.methods=shell(own-login @@fence of a service@@)',
    ].map((setting) => `HDFS-SITE.XML_${setting}`),
  ].join('\n'),
  'drill.yaml': `drill: planted
title: A drill with secrets
lesson: None of them is shown.
topology: conf
profile: fast
config:
  hadoop:
    site.drill.key: "@@Hadoop key of a drill@@"
  zoo:
    site.drill.key: "@@zoo.cfg key of a drill@@"
steps:
  - run: hdfs dfs -D site.key=@@command of a drill@@ -ls /
  - kill: active
  - {storm: {every: 1s, longest: 1s}, for: 3s}
expect: [{outage: {atMost: 600s}}]
`,
  'apache/hadoop-hdfs-zkfc-m2.log': [
    'ZKFailoverController: Should fence: NameNode at m1/10.0.0.1:8020',
    'NodeFencer: ====== Beginning Service Fencing Process... ======',
    'NodeFencer: Trying method 1/1: org.apache.hadoop.ha.ShellCommandFencer(ipmitool -P @@real log@@)',
    "ShellCommandFencer: Launched fencing command 'ipmitool -P @@real log@@' with pid 7",
    'ShellCommandFencer: [PID 7] ipmitool...$TAIL: Unable to log in with @@real log@@',
    'NodeFencer: Fencing method org.apache.hadoop.ha.ShellCommandFencer(ipmitool -P @@real log@@) was unsuccessful.',
    'NodeFencer: Unable to fence service by any configured method.',
  ]
    .map((text, at) => `2026-12-28 04:36:0${at},000 ${at < 4 ? 'INFO' : 'WARN'} org.apache.hadoop.ha.${text}\n`)
    .join(''),
};

/** Files that halab refuses, each as a change to a copy of `conf`. */
export const REFUSED = {
  'unclosed-fence': ['hdfs-site.xml', property('dfs.ha.fencing.methods.hdfs-cluster', 'shell(f -P @@cut fence@@#x)')],
  'own-fencer': ['hdfs-site.xml', property('dfs.ha.fencing.methods.hdfs-cluster', 'com.example.Pdu(@@own class@@)')],
  'ssh-password': ['hdfs-site.xml', property('dfs.ha.fencing.methods.hdfs-cluster', 'sshfence(root:@@sshfence@@x)')],
  'bad-acl': ['core-site.xml', property('ha.zookeeper.acl', 'digest:hdfs:@@ACL without permissions@@')],
  ampersand: ['core-site.xml', property('site.key', '@@before an ampersand@@&@@after an ampersand@@;')],
  bracket: ['core-site.xml', property('site.key', 'a<@@after a bracket@@')],
  'bad-env-file': ['hadoop-env.sh', 'own-login "@@syntax error@@" )\n'],
  'bad-jaas': ['jaas.conf', 'Client { Module required password=a @@rest of a JAAS password@@; };\n'],
};

/** Writes them below `here`. Only the owner can read them, but their directories are open. */
export function plant(planted: Planted, checkout: string, here: string): void {
  const put = (name, text, base = name) => {
    const path = join(here, name);
    const added = planted
      .fill(text)
      .replaceAll('$HERE', here)
      .replace('$TAIL', () => planted.of('real log').slice(-9));
    const before = statSync(join(here, base), { throwIfNoEntry: false }) ? readFileSync(join(here, base), 'utf8') : '';
    const isSite = before.includes('</configuration>');
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, isSite ? before.replace('</configuration>', (end) => added + end) : before + added, {
      mode: name.startsWith('bin/') ? 0o700 : 0o600,
    });
  };
  mkdirSync(join(here, 'private'), { mode: 0o700 });
  for (const name of ['core-site.xml', 'hdfs-site.xml', 'zoo.cfg'])
    put(`conf/${name}`, readFileSync(join(checkout, 'configs/book', name), 'utf8'));
  for (const [name, text] of Object.entries(FILES)) put(name, text);
  for (const [name, [file, text]] of Object.entries(REFUSED)) {
    cpSync(join(here, 'conf'), join(here, 'refused', name), { recursive: true });
    put(`refused/${name}/${file}`, text);
  }
}

/** The regular files below `directory`, by their relative paths. */
export function filesBelow(directory: string): string[] {
  return readdirSync(directory, { withFileTypes: true }).flatMap((entry) => {
    if (!entry.isDirectory()) return entry.isFile() ? entry.name : [];
    return filesBelow(join(directory, entry.name)).map((name) => join(entry.name, name));
  });
}
