/**
 * An image and edits in which Hadoop's own NameNode has used every feature that needs no DataNode
 * (test/apache/java/RichMetadata.java): what we load and save again tells the same, and so do the edits.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { ByteReader } from '../../../src/base/bytes.js';
import { LabError } from '../../../src/base/errors.js';
import { oiv } from '../../../src/tools/hadoop/oiv/oiv.js';
import { replay } from '../../../src/namenode/edit-log/replay.js';
import { loadImage } from '../../../src/namenode/image/load-image.js';
import { saveImage } from '../../../src/namenode/image/save-image.js';
import type { Namespace } from '../../../src/namenode/namespace/namespace.js';
import { OpBatch } from '../../../src/wire/edits/ops/batch.js';
import { decodeBody } from '../../../src/wire/edits/ops/ops.js';
import { SEGMENT_HEADER_SIZE } from '../../../src/wire/edits/segment/header.js';
import { scanOps } from '../../../src/wire/edits/segment/scan.js';
import { newNamespace } from '../namespace/new-namespace.js';

const given = (name: string): Buffer => readFileSync(new URL(`../../tools/offline/${name}`, import.meta.url));
const work = mkdtempSync(join(tmpdir(), 'halab-image-'));
afterAll(() => rmSync(work, { recursive: true, force: true }));

async function asXml(ns: Namespace, namespaceId: number): Promise<string> {
  const [image, out] = [join(work, 'image'), join(work, 'out')];
  writeFileSync(image, saveImage(ns, namespaceId).bytes);
  const say = (text: string): void => expect.unreachable(text);
  const noHost = (): never => expect.unreachable();
  expect(await oiv(['-i', image, '-o', out, '-p', 'XML'], { out: say, err: say }, noHost)).toBe(0);
  return readFileSync(out, 'utf8');
}

test('an image is loaded and saved the same', async () => {
  const { ns } = newNamespace({ superUser: 'root' });
  const { namespaceId } = loadImage(ns, given('fsimage'));
  expect((await asXml(ns, namespaceId)).split('<')).toEqual(given('fsimage.xml').toString().split('<'));
});

test('edits are read and written byte for byte', () => {
  const edits = given('edits');
  const batch = new OpBatch();
  for (const { opcode, txid, offset, length } of scanOps(edits, SEGMENT_HEADER_SIZE))
    batch.append(decodeBody(opcode, new ByteReader(edits, offset + 13, offset + length - 4)), txid);
  const { bytes } = batch.take();
  expect(bytes.equals(edits.subarray(SEGMENT_HEADER_SIZE, SEGMENT_HEADER_SIZE + bytes.length))).toBe(true);
});

test('the edits make what Hadoop made of them', async () => {
  const { ns } = newNamespace({ superUser: 'root' });
  const loaded = newNamespace({ superUser: 'root' }).ns;
  const { namespaceId, txid } = loadImage(loaded, given('fsimage'));
  replay(ns, given('edits'), 'test', SEGMENT_HEADER_SIZE, txid);
  // A key's expiry changes in memory alone when the next one comes.
  const parts = (xml: string): string[] =>
    xml
      .replace(/<expiry>.*?<.expiry>/g, '')
      .split(/(?=<inode>|<.INodeSection>)/)
      .sort();
  expect(parts(await asXml(ns, namespaceId))).toEqual(parts(await asXml(loaded, namespaceId)));
});

test('no damage does more than be refused', () => {
  const image = given('fsimage');
  const { ns } = newNamespace();
  // Five, so that each of a byte's bits has its turn.
  for (let i = 8; i < image.length; i += 5) {
    const bent = Buffer.from(image);
    bent[i] = bent[i]! ^ (1 << (i % 8));
    try {
      loadImage(ns, bent);
      saveImage(ns, 1);
    } catch (error) {
      expect(error, `byte ${i}`).toBeInstanceOf(LabError);
    }
  }
});
