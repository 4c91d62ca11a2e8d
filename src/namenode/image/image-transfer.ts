/**
 * Images between NameNodes over HTTP, the client's side: GET and PUT /imagetransfer. The length and X-MD5-Digest of the
 * answer decide whether what came is whole. Mirrors org.apache.hadoop.hdfs.server.namenode.TransferFsImage.
 */
import { LabError } from '../../base/errors.js';
import type { Endpoint, Host } from '../../host/host.js';
import { httpRequest } from '../../wire/http/client.js';
import { md5Of } from '../../wire/fsimage/container.js';
import { storageInfoText } from './storage-info.js';
import type { NamespaceInfo } from './storage-info.js';
import type { ImageKind } from './name-directories.js';
import type { SavedImage } from './save-image.js';

export interface TransferOptions {
  readonly connectTimeoutMs: number;
  readonly timeoutMs: number;
}

export interface ImageFile {
  readonly bytes: Buffer;
  readonly md5: string;
  /** As the NameNode calls it. */
  readonly name: string | undefined;
}

/** The image at `txid`. Rejects LabError IMAGE_TRANSFER, or a connect error. */
export function downloadImage(
  host: Host,
  from: Endpoint,
  txid: bigint,
  info: NamespaceInfo,
  options: TransferOptions,
): Promise<ImageFile> {
  const path =
    `/imagetransfer?getimage=1&txid=${txid}&imageFile=IMAGE` +
    `&storageInfo=${encodeURIComponent(storageInfoText(info))}&bootstrapstandby=false`;
  return download(host, from, path, options);
}

/** A closed segment. Rejects as `downloadImage`. */
export function downloadEdits(
  host: Host,
  from: Endpoint,
  { first, last }: { readonly first: bigint; readonly last: bigint },
  info: NamespaceInfo,
  options: TransferOptions,
): Promise<ImageFile> {
  const path =
    `/imagetransfer?getedit=1&startTxId=${first}&endTxId=${last}` +
    `&storageInfo=${encodeURIComponent(storageInfoText(info))}`;
  return download(host, from, path, options);
}

/** Rejects as `downloadImage`. */
export function downloadLatestImage(host: Host, from: Endpoint, options: TransferOptions): Promise<ImageFile> {
  return download(host, from, '/imagetransfer?getimage=1&txid=latest', options);
}

/** What the other NameNode could go back to from its rolling upgrade; undefined if it has no such image. */
export async function downloadRollbackImage(
  host: Host,
  from: Endpoint,
  options: TransferOptions,
): Promise<SavedImage | undefined> {
  const path = '/imagetransfer?getimage=1&txid=latest&imageFile=IMAGE_ROLLBACK';
  const { name = '', bytes, md5 } = await download(host, from, path, options);
  // A NameNode of Hadoop's sends its newest image, whatever that is.
  const txid = /^fsimage_rollback_(\d{19})$/.exec(name)?.[1];
  return txid === undefined ? undefined : { txid: BigInt(txid), bytes, md5 };
}

async function download(host: Host, from: Endpoint, path: string, options: TransferOptions): Promise<ImageFile> {
  const where = `http://${from.host}:${from.port}${path}`;
  const response = await httpRequest(host, { endpoint: from, path, ...options });
  const chunks: Buffer[] = [];
  for await (const chunk of response.body) chunks.push(chunk);
  const bytes = Buffer.concat(chunks);
  if (response.status !== 200) {
    throw new LabError(
      'IMAGE_TRANSFER',
      `Image transfer from ${where} failed with status ${response.status}: ` +
        `${bytes.subarray(0, 500).toString('utf8').split('\n')[0]}`,
    );
  }
  const length = response.headers.get('content-length');
  if (length !== undefined && length !== null && Number(length) !== bytes.length) {
    throw new LabError(
      'IMAGE_TRANSFER',
      `File ${where} received length ${bytes.length} is not of the advertised size ${length}`,
    );
  }
  const md5 = md5Of(bytes);
  const advertised = response.headers.get('x-md5-digest');
  if (advertised !== undefined && advertised !== null && advertised !== md5) {
    throw new LabError(
      'IMAGE_TRANSFER',
      `File ${where} computed digest ${md5} does not match advertised digest ${advertised}`,
    );
  }
  return { bytes, md5, name: response.headers.get('x-image-edits-name') ?? undefined };
}

/** By Hadoop's names. */
export type UploadResult = 'SUCCESS' | 'NOT_ACTIVE_NAMENODE_FAILURE' | 'OLD_TRANSACTION_ID_FAILURE';

/**
 * Offers a checkpoint to another NameNode. Rejects LabError IMAGE_TRANSFER when it neither takes nor politely declines
 * it.
 */
export async function uploadImage(
  host: Host,
  to: Endpoint,
  image: SavedImage,
  info: NamespaceInfo,
  { kind = 'IMAGE', ...options }: TransferOptions & { readonly kind?: ImageKind },
): Promise<UploadResult> {
  const path =
    `/imagetransfer?txid=${image.txid}&storageInfo=${encodeURIComponent(storageInfoText(info))}` +
    `&File-Length=${image.bytes.length}&imageFile=${kind}`;
  // Unlike an RPC address, a URL is resolved for every request.
  await host.net.resolve(to.host);
  const response = await httpRequest(host, {
    endpoint: to,
    method: 'PUT',
    path,
    headers: { 'X-MD5-Digest': image.md5 },
    body: image.bytes,
    ...options,
  });
  let text = '';
  for await (const chunk of response.body) if (text.length < 500) text += chunk.toString('utf8');
  switch (response.status) {
    case 200:
      return 'SUCCESS';
    case 417:
      return 'NOT_ACTIVE_NAMENODE_FAILURE';
    case 409:
      return 'OLD_TRANSACTION_ID_FAILURE';
    default:
      throw new LabError(
        'IMAGE_TRANSFER',
        `Image upload to ${to.host}:${to.port} failed with status ${response.status}: ${text.split('\n')[0]}`,
      );
  }
}
