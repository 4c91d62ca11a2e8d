/** A copy of the default cluster that stands for a user's files. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export interface OwnFiles {
  readonly conf: string;
  /** Writes a drill with these lines beside `conf`, and returns its path. */
  drill(...lines: string[]): string;
}

export function ownFiles(settings: Readonly<Record<string, string>> = {}): OwnFiles {
  const dir = mkdtempSync(join(tmpdir(), 'own-files-'));
  const conf = join(dir, 'conf');
  cpSync(join(import.meta.dirname, '../../../configs/book'), conf, { recursive: true });
  rmSync(join(conf, 'topology.yaml'));
  const site = join(conf, 'hdfs-site.xml');
  const properties = Object.entries(settings).map(
    ([name, value]) => `<property><name>${name}</name><value>${value}</value></property>`,
  );
  writeFileSync(site, readFileSync(site, 'utf8').replace('</configuration>', `${properties.join('\n')}$&`));
  return {
    conf,
    drill(...lines): string {
      const file = join(dir, 'drill.yaml');
      writeFileSync(file, ['drill: own', 'title: Own files', 'lesson: None', ...lines].join('\n'));
      return file;
    },
  };
}

/** The settings for so many NameNodes, on the hosts from m1 on. */
export function nameNodes(count: number): Record<string, string> {
  const numbers = Array.from({ length: count }, (_, index) => index + 1);
  return Object.fromEntries([
    ['dfs.ha.namenodes.hdfs-cluster', numbers.map((number) => `nn${number}`).join(',')],
    ...numbers.map((number) => [`dfs.namenode.rpc-address.hdfs-cluster.nn${number}`, `m${number}:9000`]),
  ]);
}
