/** A name directory with an image in which every feature has been used (test/apache/java/RichMetadata.java). */
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { imageIdentity } from '../../src/namenode/image/load-image.js';
import { md5FileText, md5Of } from '../../src/wire/fsimage/container.js';
import { root } from './lab-fixture.js';

export function copyRichMetadata(current, layoutVersion) {
  const image = join(root, 'test/tools/offline/fsimage');
  const bytes = readFileSync(image);
  const { namespaceId, txid } = imageIdentity(bytes);
  const name = `fsimage_${String(txid).padStart(19, '0')}`;
  mkdirSync(current, { recursive: true });
  copyFileSync(image, join(current, name));
  writeFileSync(join(current, `${name}.md5`), md5FileText(md5Of(bytes), name));
  writeFileSync(join(current, 'seen_txid'), `${txid}\n`);
  const pool = 'blockpoolID=BP-1-127.0.0.1-1\nclusterID=CID-own\ncTime=1\n';
  writeFileSync(
    join(current, 'VERSION'),
    `namespaceID=${namespaceId}\n${pool}storageType=NAME_NODE\nlayoutVersion=${layoutVersion}\n`,
  );
}
