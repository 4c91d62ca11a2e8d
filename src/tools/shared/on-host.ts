/** A local path that one of Apache's tools is given. In a lab's shell, the host's table decides what it means. */
import { LabError } from '../../base/errors.js';
import { resolvePaths, type Access } from '../../cluster/paths/resolve.js';
import { notice } from './terminal.js';

export function onHost(path: string, access: Access = 'read', env: NodeJS.ProcessEnv = process.env): string {
  const { HALAB_DIR: dir, HALAB_HOST: host, HALAB_SCRIPTS: scripts, HALAB_REMOTE: remote } = env;
  if (!dir || !host || !scripts || path === '' || path === '-') return path;
  const [found = path, ...others] = resolvePaths({ dir, host, isRemote: !!remote, env, notice }, access, [path]).flat();
  if (others.length > 0 && remote && access !== 'read' && access !== 'list')
    throw new LabError('USAGE', `${path} matches several files on ${host}`, { remedy: 'Name one file.' });
  // A pattern with several matches is reported as missing, and not reduced to one of them.
  return others.length === 0 ? found : path;
}
