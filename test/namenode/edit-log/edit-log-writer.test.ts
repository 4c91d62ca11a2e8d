import { expect, test } from 'vitest';
import { EditLogWriter, type EditLogWriterParts } from '../../../src/namenode/edit-log/edit-log-writer.js';

test('no segment is started at a transaction that the shared journal already has', async () => {
  const writer = new EditLogWriter({
    host: { log: { info() {} } },
    directories: { editsDirs: [] },
    sharedEdits: { journal: { segmentsFrom: async (txid: bigint) => (txid === 7n ? [5n] : []) } },
  } as unknown as EditLogWriterParts);
  await expect(writer.open(7n)).rejects.toThrow('Cannot start writing at txid 7 when there is a stream available');
  expect(writer.isOpen).toBe(false);
});
