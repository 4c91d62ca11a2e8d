/** A session with data at `hdfs dfs`, for the lab's shell and for Hadoop's. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { runFsShell, type FsShellWorld } from '../../src/tools/hadoop/fs-shell.js';
import { thisMachine } from '../../src/tools/hadoop/fs-shell/local-disk.js';
import type { Outcome } from './fs-shell-session.js';

/**
 * What is typed at `hdfs dfs` in a session about files with content: HDFS is a directory of HDFS, DISK one of this
 * machine's disk, with `hello` (six bytes), `big` (300,000), `chars.gz` and `tree/` in it. Behind ` < ` stands what is
 * typed at the command itself. A truncation that nobody waits for ends with some DataNode's next heartbeat: what comes
 * after it must not tell that file's length.
 */
export const DATA_SESSION: readonly string[] = `
-mkdir HDFS
-put DISK/hello HDFS
-put DISK/hello HDFS
-put -f DISK/hello HDFS
-put DISK/hello HDFS/a
-put DISK/hello DISK/big HDFS/none
-put DISK/hello DISK/big HDFS/a
-put DISK/none HDFS
-put DISK/hello HDFS/none/x
-put DISK/big HDFS/big
-put - HDFS/typed < typed by hand
-put - HDFS/typed < again
-put DISK/tree HDFS
-put DISK/tree/one HDFS/tree
-put -p DISK/hello HDFS/kept
-put -d DISK/hello HDFS/direct
-put -l DISK/hello HDFS/lazy
-put -t 2 -q 10 -f DISK/hello HDFS/direct
-put -t x DISK/hello HDFS/direct
-put
-put -x DISK/hello HDFS
-copyFromLocal DISK/hello HDFS/copied
-moveFromLocal DISK/moved HDFS/moved
-moveFromLocal DISK/moved HDFS/moved
-moveFromLocal -t 2 DISK/hello HDFS/moved
-moveToLocal HDFS/moved DISK/x
-ls DISK/moved
-ls HDFS
-ls -R HDFS/tree
-ls -S HDFS
-ls -S -r HDFS
-ls -C HDFS
-ls -h HDFS/big
-ls -h -e HDFS
-cat HDFS/hello
-cat HDFS/hello HDFS/typed HDFS/none HDFS
-cat -ignoreCrc HDFS/hello
-cat HDFS/{a,typed}
-cat HDFS/tree/*
-cat DISK/hello
-cat
-head HDFS/big
-head HDFS/hello
-head HDFS/none
-head HDFS
-head HDFS/hello HDFS/a
-tail HDFS/big
-tail HDFS/hello
-tail HDFS/none
-tail HDFS
-tail -s 10 HDFS/hello
-text HDFS/hello
-text HDFS
-put DISK/chars.gz HDFS
-text HDFS/chars.gz
-appendToFile DISK/hello HDFS/hello
-appendToFile DISK/big DISK/hello HDFS/hello
-appendToFile - HDFS/hello < appended
-appendToFile - DISK/hello HDFS/hello < appended
-appendToFile -n DISK/hello HDFS/a
-appendToFile DISK/hello HDFS/new
-appendToFile DISK/none HDFS/new
-appendToFile DISK/hello HDFS/tree
-appendToFile DISK/hello
-tail HDFS/hello
-checksum HDFS/hello HDFS/big HDFS/a HDFS/tree/empty
-checksum -v HDFS/hello
-checksum HDFS HDFS/none
-checksum
-cp HDFS/hello HDFS/hello2
-cp HDFS/hello HDFS/hello2
-cp -f HDFS/a HDFS/hello2
-cp -p HDFS/kept HDFS/kept2
-cp -ptopax HDFS/kept HDFS/kept3
-cp -pq HDFS/kept HDFS/kept4
-cp HDFS/tree HDFS/tree2
-cp HDFS/tree HDFS/tree/inside
-cp HDFS/tree HDFS/tree
-cp HDFS/a HDFS/typed HDFS/tree2
-cp HDFS/a DISK/a
-cp HDFS/a
-cp HDFS/none HDFS/a
-cp -d HDFS/a HDFS/a3
-ls -R HDFS/tree2
-cat HDFS/hello2 DISK/a
-mv HDFS/hello2 HDFS/tree2
-get HDFS/hello DISK/got
-get HDFS/hello DISK/got
-get -f HDFS/a DISK/got
-cat DISK/got
-get -crc HDFS/a DISK/withcrc
-get -p HDFS/kept DISK/kept
-get -ignoreCrc HDFS/a DISK/ignored
-get HDFS/tree DISK/gottree
-get HDFS/none DISK
-get HDFS/a HDFS/typed DISK/gottree
-get HDFS/a DISK/none/x
-copyToLocal HDFS/a DISK/copied
-ls -C DISK/gottree DISK
-getmerge HDFS/tree DISK/merged
-cat DISK/merged
-getmerge -nl HDFS/tree DISK/merged
-cat DISK/merged
-getmerge -nl -skip-empty-file HDFS/tree HDFS/a DISK/merged
-cat DISK/merged
-getmerge HDFS/none DISK/merged
-getmerge HDFS/a DISK
-getmerge HDFS/a
-du HDFS
-du -s HDFS
-du -h -v HDFS/big HDFS/tree
-du -x HDFS/none
-dus HDFS
-count HDFS
-count -q -v HDFS
-count -q -h -v HDFS HDFS/big
-count -u -v HDFS
-count -q -t -v HDFS
-count -q -t ssd,disk -v HDFS
-count -q -t tape HDFS
-count -v -x -s HDFS
-count -e -v HDFS HDFS/a
-count
-count HDFS/none
-stat HDFS/a HDFS
-stat %F-%n-%b-%o-%r-%u-%g-%a-%A-%% HDFS/a HDFS/tree
-stat %b
-stat HDFS/none
-setrep 2 HDFS/a
-setrep -w 3 HDFS/big
-setrep -R 2 HDFS/tree
-setrep 0 HDFS/a
-setrep x HDFS/a
-setrep 99999 HDFS/a
-setrep 2 HDFS/none
-setrep 2
-truncate 3 HDFS/tree2/a
-truncate -w 2 HDFS/typed
-truncate 100 HDFS/kept
-truncate -1 HDFS/kept
-truncate x HDFS/kept
-truncate 0 HDFS
-truncate 0 HDFS/none
-cat HDFS/typed
-concat HDFS/big HDFS/kept2 HDFS/kept3
-concat HDFS/big HDFS/kept
-concat HDFS/none HDFS/kept HDFS/a
-concat
-ls HDFS/big
-find HDFS -name a*
-find HDFS -name A* -print0
-find HDFS -iname A* -a -print -name a
-find HDFS/tree
-find HDFS -name
-find HDFS -type f
-find HDFS ( -name a ) -print
-find HDFS/none
-find
-chmod 600 HDFS/a
-chmod u+x,go+r HDFS/a
-chmod -R a+X,o-rwx HDFS/tree
-chmod +t HDFS/tree
-chmod 1777 HDFS/tree
-chmod abc HDFS/a
-chmod 7 HDFS/a
-chmod 600 HDFS/none
-chmod 600
-chown bob HDFS/a
-chown bob:staff HDFS/a
-chown :staff HDFS/a
-chown : HDFS/a
-chown b*b HDFS/a
-chgrp users HDFS/a
-chgrp a:b HDFS/a
-ls HDFS/a
-ls -d HDFS/tree
-ls -R HDFS/tree
-setfacl -m user:bob:rw-,group:staff:r-x HDFS/a
-getfacl HDFS/a
-getfacl -R HDFS/tree
-setfacl -m default:user:bob:rwx,default:group::r-x HDFS/tree
-getfacl HDFS/tree
-ls -d HDFS/a
-setfacl -x user:bob HDFS/a
-setfacl -k HDFS/tree
-setfacl -b HDFS/a
-setfacl --set user::rwx,group::r--,other::---,user:joe:r-- HDFS/a
-getfacl HDFS/a
-setfacl -b -m user:bob:rw- HDFS/a
-setfacl -m user:bob:abc HDFS/a
-setfacl -m friend:bob:rwx HDFS/a
-setfacl -m user:bob HDFS/a
-setfacl HDFS/a
-setfacl -m HDFS/a
-setfacl -b
-getfacl
-getfacl HDFS/a HDFS/b
-setfattr -n user.colour -v red HDFS/a
-setfattr -n user.hex -v 0x616263 HDFS/a
-setfattr -n user.empty HDFS/a
-getfattr -d HDFS/a
-getfattr -n user.colour HDFS/a
-getfattr -n user.colour -e hex HDFS/a
-getfattr -n user.colour -e base64 HDFS/a
-getfattr -n user.colour -e rot13 HDFS/a
-getfattr -n user.none HDFS/a
-getfattr -n colour HDFS/a
-getfattr -R -n user.colour HDFS/tree
-getfattr HDFS/a
-setfattr -x user.colour HDFS/a
-setfattr -x user.colour HDFS/a
-setfattr -n user.a -x user.b HDFS/a
-setfattr -n user.x -v 0x6 HDFS/a
-setfattr HDFS/a
-touch HDFS/touched
-touch -t 20200102:030405 HDFS/touched
-touch -a -t 20210102:030405 HDFS/touched
-stat %x-%y HDFS/touched
-touch -c HDFS/untouched
-touch HDFS
-touch -t abc HDFS/touched
-touch HDFS/none/x
-touchz HDFS/a
-test -s HDFS/a
-test -z HDFS/a
-createSnapshot HDFS s1
-createSnapshot HDFS/a
-createSnapshot
-deleteSnapshot HDFS
-renameSnapshot HDFS a
-df HDFS/none
-df -x
-rm HDFS/a HDFS/none
-rm -skipTrash HDFS/typed HDFS
-rm -r HDFS/tree
-rm -r HDFS/tree2
-rm -r /user/hdfs
-rm -f -skipTrash HDFS/none HDFS/x*
-ls HDFS
-rm -r -skipTrash HDFS/none
-rmr -skipTrash HDFS/lazy
-lsr HDFS
-expunge
-expunge -immediate
-expunge -x
-ls -d /user/hdfs/.Trash/*
-help ls
-usage put cat
-help lsr
`
  .trim()
  .split('\n');

/** What DISK holds when the session begins. */
export function makeDisk(disk: string): void {
  mkdirSync(join(disk, 'tree', 'deep'), { recursive: true });
  const files: Record<string, string | Buffer> = {
    hello: 'hello\n',
    moved: 'moved\n',
    big: Buffer.from(Array.from({ length: 300_000 }, (_, at) => 97 + ((at * 7 + (at >> 9)) % 26))),
    'chars.gz': gzipSync('packed\n'),
    'tree/one': 'one\n',
    'tree/two': 'two\n',
    'tree/empty': '',
    'tree/deep/three': 'three\n',
  };
  for (const [name, content] of Object.entries(files)) {
    writeFileSync(join(disk, name), content);
    utimesSync(join(disk, name), 1_600_000_000, 1_600_000_000);
  }
}

/** HDFS and DISK by their names. */
export interface Place {
  readonly hdfs: string;
  readonly disk: string;
}

export function dataCases({ hdfs, disk }: Place): readonly { readonly words: string[]; readonly input: string }[] {
  return DATA_SESSION.map((line) => {
    const [words, input = ''] = line.split(' < ') as [string, string?];
    return {
      input: input === '' ? '' : `${input}\n`,
      words: words.split(' ').map((word) => word.replace('HDFS', hdfs).replace('DISK', disk)),
    };
  });
}

/** The whole session at the lab's shell. */
export async function dataSession(
  place: Place,
  world: Pick<FsShellWorld, 'host' | 'conf' | 'user'>,
): Promise<readonly Outcome[]> {
  const outcomes: Outcome[] = [];
  for (const { words, input } of dataCases(place)) {
    let out = '';
    let err = '';
    const code = await runFsShell(words, {
      ...world,
      localName: 'here/127.0.0.1',
      write: (bytes) => void (out += typeof bytes === 'string' ? bytes : Buffer.from(bytes).toString()),
      err: (line) => void (err += `${line}\n`),
      stdin: (async function* () {
        yield Buffer.from(input);
      })(),
      confirm: async () => false,
      disk: async () => thisMachine,
    });
    outcomes.push({ code, out, err });
  }
  return outcomes;
}

const LOCAL_OWNER = ['-un', '-gn'].map((flag) => execFileSync('id', [flag], { encoding: 'utf8' }).trim()).join(' ');

/** `kept` belongs to the user who runs the tests, whose name also decides the column widths of a listing. */
function withoutLocalOwner(block: string): string {
  if (!/^-rw.*\/kept$/m.test(block)) return block;
  return block.replace(/ +/g, ' ').replaceAll(` ${LOCAL_OWNER} `, ' USER GROUP ');
}

/** Without times and addresses, what only log4j adds, and the general usage. */
export function dataTranscript(outcomes: readonly Outcome[], { hdfs, disk }: Place): string {
  const blocks = outcomes.map(({ code, out, err }, index) => {
    const lines = `${out}${out === '' || out.endsWith('\n') ? '' : '\n'}${err}`
      .replace(/Usage: hadoop fs \[generic options\]\n[^]*?\[commandOptions\]\n\n/, '')
      .split('\n')
      .filter((line) => !/^(\d{4}-\d\d-\d\d [\d:,]+ (WARN|ERROR|INFO)|SLF4J|WARNING|log4j:|\tat )/.test(line));
    return `$ ${DATA_SESSION[index]}\n${lines.join('\n')}${code === 0 ? '' : `exit ${code}\n`}`;
  });
  return blocks
    .map(withoutLocalOwner)
    .join('\n')
    .replaceAll(disk, 'DISK')
    .replace(/hdfs:\/\/[^/\s']+/g, 'hdfs://FS')
    .replaceAll(hdfs, 'HDFS')
    .replace(/\b20(?!20-01|21-01)\d\d-\d\d-\d\d \d\d:\d\d(:\d\d)?/g, 'DATE')
    .replace(/\.Trash\/\d{12}/g, '.Trash/TIME')
    .replace(/[a-z]{1000,}/g, (text) => `${text.length} letters`);
}

/** What is other than `usual`, the transcript, where `hdfs` is `webhdfs://AUTHORITY/…`. */
export function webLines(outcomes: readonly Outcome[], { hdfs, disk }: Place, usual: string): readonly string[] {
  const [, web, path] = /^(webhdfs:\/\/[^/]+)(.*)$/.exec(hdfs)!;
  const plain = outcomes.map(({ code, out, err }) => {
    const [outLess, errLess] = [out, err].map((text) => text.replaceAll(web!, ''));
    return { code, out: outLess!, err: errLess! };
  });
  const lines = usual.split('\n');
  return dataTranscript(plain, { hdfs: path!, disk })
    .split('\n')
    .filter((line, at) => line !== lines[at]);
}

export const WEB_LINES: readonly string[] = [
  // What is typed is the whole name.
  "put: `HDFS/none/x': No such file or directory",
  // Nobody can ask for a new block.
  'HDFS/a\tMD5-of-0MD5-of-512CRC32C\t000002000000000000000000f4049dfb558fa956dbc62069ff45f695',
  'concat: Target path HDFS/none does not exist or is not file.',
  "touch: `HDFS/none/x': No such file or directory",
];
