/**
 * `hdfs crypto`. The zones of a namespace that came from elsewhere are told; what needs a key provider is refused by
 * the NameNode. Mirrors org.apache.hadoop.hdfs.tools.CryptoAdmin.
 */
import { ReencryptActionProto } from '../../../wire/hadoop/gen/encryption.js';
import { popFlag, popValue } from '../fs-shell/command.js';
import { tableListing } from '../table-listing.js';
import { pretty, type AdminTool, type AdminWorld } from './admin-tool.js';
import { CRYPTO } from './help.js';

const UNWRAPS = [
  'org.apache.hadoop.security.AccessControlException',
  'org.apache.hadoop.hdfs.server.namenode.SafeModeException',
  'org.apache.hadoop.hdfs.protocol.UnresolvedPathException',
];

function leftOver(words: readonly string[], { err }: AdminWorld): boolean {
  if (words.length > 0) err(`Can't understand argument: ${words[0]}`);
  return words.length > 0;
}

export const crypto: AdminTool = {
  name: 'crypto',
  help: CRYPTO,
  commands: {
    async '-createZone'(words, world) {
      const path = popValue('-path', words);
      const keyName = path === undefined ? undefined : popValue('-keyName', words);
      if (path === undefined || keyName === undefined) {
        world.err(`You must specify a ${path === undefined ? 'path with -path' : 'key name with -keyName'}.`);
        return 1;
      }
      if (leftOver(words, world)) return 1;
      await world.call('createEncryptionZone', { src: world.pathOf(path), keyName }, { path, unwraps: UNWRAPS });
      world.out(`Added encryption zone ${path}`);
      return 0;
    },
    async '-listZones'(words, world) {
      if (leftOver(words, world)) return 1;
      const rows: string[][] = [];
      for (let [id, more] = [0n, true]; more;) {
        const { zones, hasMore } = await world.call('listEncryptionZones', { id });
        rows.push(...zones.map((zone) => [zone.path, zone.keyName]));
        [id, more] = [zones.at(-1)?.id ?? id, hasMore && zones.length > 0];
      }
      world.out(tableListing([{}, { wraps: true }], rows, { headers: false }));
      return 0;
    },
    async '-provisionTrash'(words, world) {
      const path = popValue('-path', words);
      if (leftOver(words, world)) return 1;
      const { zone } = await world.call('getEZForPath', { src: world.pathOf(path ?? '') });
      const where = path ?? 'null';
      if (zone === undefined) {
        world.err(`IllegalArgumentException: ${where} is not an encryption zone.`);
        return 255;
      }
      if (zone.path !== world.pathOf(where)) {
        world.err(
          `IllegalArgumentException: ${where} is not the root of an encryption zone. Do you mean ${zone.path}?`,
        );
        return 255;
      }
      const src = `${zone.path}/.Trash`;
      const { fs } = await world.call('getFileInfo', { src });
      if (fs !== undefined) {
        world.err(
          `FileAlreadyExistsException: Will not provision new trash directory for encryption zone ${where}. ` +
            `Path already exists.`,
        );
        return 2;
      }
      await world.call('mkdirs', { src, masked: { perm: 0o1777 }, createParent: true });
      await world.call('setPermission', { src, permission: { perm: 0o1777 } });
      world.out(`Created a trash directory for ${where}`);
      return 0;
    },
    async '-getFileEncryptionInfo'(words, world) {
      const path = popValue('-path', words) ?? 'null';
      if (leftOver(words, world)) return 1;
      const { fs } = await world.call('getFileInfo', { src: world.pathOf(path) }, { path });
      if (fs === undefined) {
        world.err(`FileNotFoundException: File does not exist: ${world.pathOf(path)}`);
        return 3;
      }
      const info = fs.fileEncryptionInfo;
      if (info === undefined) {
        world.err(`No FileEncryptionInfo found for path ${path}`);
        return 2;
      }
      world.out(
        `{cipherSuite: {name: AES/CTR/NoPadding, algorithmBlockSize: 16}, cryptoProtocolVersion: ` +
          `CryptoProtocolVersion{description='Encryption zones', version=2, unknownValue=null}, ` +
          `edek: ${info.key.toString('hex')}, iv: ${info.iv.toString('hex')}, keyName: ${info.keyName}, ` +
          `ezKeyVersionName: ${info.ezKeyVersionName}}`,
      );
      return 0;
    },
    async '-reencryptZone'(words, world) {
      const path = popValue('-path', words);
      const [start, cancel] = [popFlag('-start', words), popFlag('-cancel', words)];
      if (leftOver(words, world)) return 1;
      if (start === cancel) {
        world.err('You must specify either [-start] or [-cancel]. ');
        return 2;
      }
      if (path === undefined) {
        world.err('You must specify a zone directory with [-path]. ');
        return 3;
      }
      const action = start ? ReencryptActionProto.START_REENCRYPT : ReencryptActionProto.CANCEL_REENCRYPT;
      try {
        await world.call('reencryptEncryptionZone', { zone: world.pathOf(path), action }, { unwraps: UNWRAPS });
      } catch (error) {
        world.err(pretty(error));
        return 4;
      }
      world.out(`re-encrypt command successfully submitted for zone: ${path} action: ${start ? 'START' : 'CANCEL'}`);
      return 0;
    },
    async '-listReencryptionStatus'(_words, world) {
      const { statuses } = await world.call('listReencryptionStatus', { id: 0n }, { unwraps: [] });
      const titles = ['Zone Name', 'Status', 'EZKey Version Name', 'Submission Time', 'Is Canceled?'];
      titles.push('Completion Time', 'Number of files re-encrypted', 'Number of failures', 'Last File Checkpointed');
      const rows = statuses.map((zone) => [
        zone.path,
        ['Submitted', 'Processing', 'Completed'][zone.state - 1] ?? '',
        zone.ezKeyVersionName,
        new Date(Number(zone.submissionTime)).toISOString(),
        String(zone.canceled),
        (zone.completionTime ?? 0n) === 0n ? 'N/A' : new Date(Number(zone.completionTime)).toISOString(),
        String(zone.numReencrypted),
        String(zone.numFailures),
        zone.lastFile ?? '',
      ]);
      world.out(
        tableListing(
          titles.map((title) => ({ title })),
          rows,
        ),
      );
      return 0;
    },
  },
};
