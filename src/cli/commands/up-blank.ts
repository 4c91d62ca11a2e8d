/** `halab up --blank` */
import { LabError } from '../../base/errors.js';
import { openOrMakeBlank } from '../../cluster/by-hand-lab.js';
import { sharesAddress } from '../../cluster/plan/shared-address.js';
import { labCommand } from '../../cluster/state/lab-command.js';
import { saveOtherUsers } from '../../cluster/state/other-users.js';
import { placeOf } from '../../cluster/state/state-dir.js';
import { commandEnv } from '../../tools/shared/embedding.js';
import { consentOf } from '../../tools/shared/script-consent.js';
import { print, printJson } from '../../tools/shared/terminal.js';
import { liveCluster } from '../live-cluster.js';
import { shapeOf } from '../shape-options.js';
import type { UpCommandOptions } from './up.js';

export async function upBlank(topology: string | undefined, options: UpCommandOptions): Promise<void> {
  if (options.blank !== true)
    throw new LabError('USAGE', '--hosts names the hosts of a blank lab.', { remedy: 'Add --blank.' });
  const lab = await openOrMakeBlank(placeOf(options, commandEnv()), {
    ...options,
    topology,
    shape: shapeOf(options),
    endpoints: options,
    runtimes: options,
    consent: consentOf(options),
  });
  saveOtherUsers(lab.dir, options.allowOtherUsers);
  if (options.json === true) return printJson(await liveCluster({ dir: lab.dir }).status({ timeoutMs: 1000 }));
  const { name, hosts } = lab.plan;
  const addresses = sharesAddress(lab.plan)
    ? `${hosts.map((host) => host.name).join(', ')} share 127.0.0.1; write ordinary ports, and the lab shifts them`
    : hosts.map((host) => `${host.name} ${host.address}`).join(', ');
  print(
    [
      `lab ${name} has Hadoop and ZooKeeper unpacked on each host, under any path`,
      `  Hosts      ${addresses}`,
      '  Skip       downloading, unpacking, the JDK, ssh keys, the firewall and YARN',
      `  Begin      ${labCommand(lab, `shell ${hosts[0]?.name}`)}`,
      `  Next step  ${labCommand(lab, 'check')}`,
    ].join('\n'),
  );
}
