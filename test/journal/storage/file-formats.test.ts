/** The small files of a journal, in the formats that Apache's JournalNode reads and writes. */
import { describe, expect, it } from 'vitest';
import {
  decodeEpochFile,
  decodeTxidFile,
  encodeEpochFile,
  encodeTxidFile,
} from '../../../src/journal/storage/long-file.js';
import { decodePaxosFile, encodePaxosFile } from '../../../src/journal/storage/paxos-file.js';
import { decodeVersionFile, encodeVersionFile } from '../../../src/journal/storage/version-file.js';
import { corruption } from '../machine-bench.js';
import { state } from '../state/machine-fixture.js';

const hex = (text) => Buffer.from(text, 'hex');

describe('an epoch file', () => {
  it('is a line of decimal digits, and 0 if it is absent', () => {
    expect(`${encodeEpochFile(12n)}`).toBe('12\n');
    for (const text of ['12\n', '12', '12\r\n', '12\n13\n']) expect(decodeEpochFile(Buffer.from(text), 'f')).toBe(12n);
    expect(decodeEpochFile(undefined, 'f')).toBe(0n);
  });

  it.each(['', '-1\n', '1x\n'])('is corrupt if it contains %j', (text) => {
    expect(() => decodeEpochFile(Buffer.from(text), 'f')).toThrow(corruption('f: not an epoch number'));
  });
});

describe('committed-txid', () => {
  it('is a big-endian long', () => {
    expect(encodeTxidFile(258n)).toEqual(hex('0000000000000102'));
    expect([258n, 0n].map((txid) => decodeTxidFile(encodeTxidFile(txid), 'f'))).toEqual([258n, 0n]);
    expect(() => decodeTxidFile(hex('0102'), 'f')).toThrow(corruption('f: expected 8 bytes, found 2'));
  });

  it("is unknown if the file is absent, empty, or contains Hadoop's INVALID_TXID", () => {
    for (const bytes of [undefined, hex(''), encodeTxidFile(-12345n)])
      expect(decodeTxidFile(bytes, 'f')).toBeUndefined();
  });
});

describe('a recovery decision', () => {
  const data = { segment: state(4n, 6n), acceptedInEpoch: 2n };
  const message = hex('0a0a060804100618011002');

  it('is a delimited protobuf message, followed by its text form', () => {
    const text = '\nsegmentState {\n  startTxId: 4\n  endTxId: 6\n  isInProgress: true\n}\nacceptedInEpoch: 2\n\n';
    expect(encodePaxosFile(data)).toEqual(Buffer.concat([message, Buffer.from(text)]));
    expect(decodePaxosFile(encodePaxosFile(data), 'f', 4n)).toEqual(data);
  });

  it('is corrupt if it is truncated or belongs to another segment', () => {
    for (const bytes of [message.subarray(0, 5), message])
      expect(() => decodePaxosFile(bytes, 'f', 5n)).toThrow(corruption('f: not the recovery decision of segment 5'));
  });
});

describe('VERSION', () => {
  const info = { namespaceId: 17, clusterId: 'CID-x', cTime: 25n, layoutVersion: -66 };
  const LINES = ['namespaceID=17', 'clusterID=CID-x', 'cTime=25', 'storageType=JOURNAL_NODE', 'layoutVersion=-66'];
  const decode = (lines, end = '\n') => decodeVersionFile(Buffer.from(lines.join(end)), 'f');

  it('is a Java properties file', () => {
    expect(`${encodeVersionFile(info)}`.split('\n')).toEqual([expect.stringMatching(/^#/), ...LINES, '']);
    for (const end of ['\n', '\r\n', '\r']) expect(decode(['#Mon Jan 04 10:00:00', '', ...LINES], end)).toEqual(info);
  });

  it('escapes the characters that are special in properties', () => {
    const clusterId = 'a:b=c#d!e\\f';
    const bytes = encodeVersionFile({ ...info, clusterId });
    expect(`${bytes}`).toContain(String.raw`clusterID=a\:b\=c\#d\!e\\f`);
    expect(decodeVersionFile(bytes, 'f').clusterId).toBe(clusterId);
  });

  it.each(['clusterID:y', 'clusterID y', '  clusterID  =  y ', 'cluster\\ID=y'])('reads the line %j', (line) => {
    expect(decode([...LINES, line]).clusterId).toBe('y');
  });

  it.each(['# cTime=1', ' ! cTime=1', '=cTime=1', 'cTime'])('ignores the line %j', (line) => {
    expect(decode([...LINES, line])).toEqual(info);
  });

  it.each([
    [LINES.slice(1), 'the property namespaceID is missing'],
    [[...LINES, 'cTime=1x'], 'cTime=1x is not a whole number'],
    [[...LINES, 'cTime=x1'], 'cTime=x1 is not a whole number'],
    [[...LINES, 'storageType=NAME_NODE'], "storageType=NAME_NODE, and this is a JournalNode's directory"],
  ])('is corrupt in case %#', (lines, message) => {
    expect(() => decode(lines)).toThrow(corruption(`f: ${message}`));
  });
});
