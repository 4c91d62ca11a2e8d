/** What is around all processes that tests start. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

// Where a machine names certificates of its own, each Node of the hundreds that are started here would read them first.
delete process.env['NODE_EXTRA_CA_CERTS'];

// Transcripts show the modes of local files, and many users have the umask 002.
process.umask(0o022);

// Whatever a test leaves behind goes with the last one.
const directory = mkdtempSync(join(tmpdir(), 'halab-tests-'));
process.env['TMPDIR'] = directory;
// Tests must neither list nor stop the user's own labs.
process.env['XDG_STATE_HOME'] = join(directory, 'state');
// It has the trash.
process.env['XDG_DATA_HOME'] = join(directory, 'data');
process.once('exit', () => {
  try {
    rmSync(directory, { recursive: true, force: true, maxRetries: 5 });
  } catch {
    // Something that was ended still writes there; it is one directory.
  }
});
