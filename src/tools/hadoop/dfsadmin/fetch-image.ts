/** `hdfs dfsadmin -fetchImage`: the newest image of the active NameNode, into a directory of this machine. */
import { basename, dirname, join, resolve } from 'node:path';
import { LabError, messageOf } from '../../../base/errors.js';
import { downloadLatestImage, type ImageFile } from '../../../namenode/image/image-transfer.js';
import { activeWeb } from '../active-web.js';
import { CommandFault } from '../fs-shell/fault.js';
import type { Admin } from './admin.js';

export async function fetchImage(admin: Admin, [directory = '']: readonly string[]): Promise<number> {
  const { host, conf, localOutput } = admin.world;
  const from = await activeWeb(admin, await admin.fileSystem());
  let image: ImageFile;
  try {
    const timeoutMs = conf.getLimitMs('dfs.image.transfer.timeout');
    image = await downloadLatestImage(host, from, { connectTimeoutMs: timeoutMs, timeoutMs });
  } catch (error) {
    if (error instanceof LabError) throw new CommandFault(error.message);
    throw error;
  }
  const { disk, path } = localOutput?.(directory) ?? { disk: host.disk, path: directory };
  const typed = resolve(path);
  try {
    const isDirectory = (await disk.stat(typed))?.kind === 'directory';
    if (!isDirectory && (await disk.stat(dirname(typed))) === undefined) throw new Error(`no ${dirname(typed)}`);
    await disk.writeFile(isDirectory ? join(typed, basename(image.name ?? 'fsimage')) : typed, image.bytes);
  } catch (error) {
    throw new CommandFault(`Unable to download to any storage directory: ${messageOf(error)}`);
  }
  return 0;
}
