/**
 * The labs of Compose projects that are recorded for a release, by the name of their archive, and a lab with the user's
 * answers about commands that leave it. Each recorder gets a function that runs a line, the directory in which it runs
 * and the release's root. It leaves the lab stopped in `lab`, and returns what the release itself reports about it.
 */
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const inShell = (line) => `halab shell --dir lab -c 'cd project && ${line}'`;

/** These need no running role. */
const QUERIES = [
  'docker compose config --services | sort',
  'docker ps -a --format {{.Names}} | sort',
  'hdfs getconf -namenodes',
  'hdfs getconf -confKey fs.trash.interval',
].map(inShell);

async function recordProject(must) {
  const { compose } = JSON.parse(await must('halab up project --profile fast --timeout 240 --dir lab --json'));
  await must(inShell('echo file-data | docker compose run --rm -T tools hdfs dfs -put - /kept'));
  // This leaves a record of the container's state.
  await must(inShell('docker compose stop journal3'));
  await must('halab down --dir lab');
  const queries = {};
  for (const line of QUERIES) queries[line] = await must(line);
  return { compose, queries, reads: { [inShell('docker exec hdfs-tools-1 hdfs dfs -cat /kept')]: 'file-data' } };
}

/** The release's example, whose services mount the site files. */
function recordMounts(must, cwd, root) {
  cpSync(join(root, 'lab/examples/compose'), join(cwd, 'project'), { recursive: true });
  return recordProject(must);
}

/** The same without site files: the settings are in an `env_file`, and `environment` overrides one of them. */
function recordVariables(must, cwd, root) {
  const project = join(cwd, 'project');
  cpSync(join(root, 'lab/examples/compose'), project, { recursive: true });
  const variables = ['core', 'hdfs'].flatMap((site) => {
    const xml = readFileSync(join(project, `conf/${site}-site.xml`), 'utf8');
    const properties = [...xml.matchAll(/<name>(.*?)<\/name>\s*<value>(.*?)<\/value>/g)];
    return properties.map(([, key, value]) => `${site.toUpperCase()}-SITE.XML_${key}=${value}\n`);
  });
  writeFileSync(join(project, 'hadoop.env'), `${variables.join('')}CORE-SITE.XML_fs.trash.interval=11\n`);
  rmSync(join(project, 'conf'), { recursive: true });
  const settings = '  env_file: [hadoop.env]\n  environment:\n    - CORE-SITE.XML_fs.trash.interval=77\n';
  const file = join(project, 'compose.yaml');
  writeFileSync(file, readFileSync(file, 'utf8').replace(/ {2}volumes:\n(?: {4}- .*\n)+/, settings));
  return recordProject(must);
}

/** Programs that only append their arguments to the file `ran`. They hide the machine's. */
const STAND_INS = ['docker', 'sftp', 'ssh'];

/** Runs nothing unless every stand-in is executable, because the machine's program would take its place. */
export function withStandIns(line) {
  const checks = STAND_INS.map((name) => `test -x stand-ins/${name}`).join(' && ');
  return `${checks} && PATH=$PWD/stand-ins:$PATH halab shell --dir lab -c "${line}"`;
}

/** An answer covers an exact line, a program with a host, or the user's own ssh script, which sshfence would call. */
async function recordConsents(must, cwd) {
  mkdirSync(join(cwd, 'stand-ins'));
  // An archive keeps a mode only if it is the owner's alone.
  for (const name of STAND_INS)
    writeFileSync(join(cwd, 'stand-ins', name), `#!/bin/sh\necho "${name} $*" >> '${cwd}/ran'\n`, { mode: 0o700 });
  const answering = (line) => must(`echo run | script -qec '${line}' /dev/null`);
  const up = 'halab up configs/fast --set dfs.ha.fencing.methods=sshfence --timeout 240 --dir lab';
  await answering(`PATH=$PWD/stand-ins:$PATH ${up}`);
  await must('halab down --dir lab');
  const allowed = ['docker stop hadoop-m1', 'sftp m1', 'ssh m2 true'];
  const others = ['docker stop hadoop-m2', 'sftp m2'];
  for (const line of allowed) await answering(withStandIns(line));
  const ran = await must(`rm ran && ${withStandIns([...allowed, ...others].join('; '))} && cat ran && rm ran`);
  if (ran !== `${allowed.join('\n')}\n`) throw new Error(`the answers cover other commands:\n${ran}`);
  return { allowed, others };
}

export const COMPOSE_LABS = {
  'compose-mounts': recordMounts,
  'compose-variables': recordVariables,
};

export const CONSENT_LABS = { consents: recordConsents };
