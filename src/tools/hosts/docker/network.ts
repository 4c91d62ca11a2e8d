/** `docker network disconnect` and `connect`. */
import { containersOf } from '../../../cluster/plan/containers.js';
import { hostOf } from '../../../cluster/plan/plan.js';
import { configuredNetworks, disconnectionOf, networksOf, setDisconnection } from './connections.js';
import { idOf } from './names.js';
import { DockerError, fromDaemon, onlyContainer, unsupported, warnNotApplied, type Handler } from './request.js';

export const changeNetwork: Handler = async (request) => {
  const { options, command } = request;
  const { arena, lab } = request.supervisor;
  const container = onlyContainer(request);
  const [word = ''] = options.operands;
  const isMeant = (name: string): boolean =>
    container.service === undefined || name === word || (word.length >= 6 && idOf({ name }).startsWith(word));
  const network = [container, ...containersOf(lab.plan)].flatMap(configuredNetworks).find(isMeant);
  if (network === undefined) throw new DockerError(fromDaemon(`network ${word} not found`));
  const { left } = disconnectionOf(arena, container);
  const isConnected = networksOf(arena, container).includes(network);
  if (command === 'network disconnect') {
    if (!isConnected)
      throw new DockerError(fromDaemon(`container ${idOf(container)} is not connected to network ${word}`));
    await setDisconnection(arena, [container], { left: [...left, network] });
    return 0;
  }
  if (isConnected)
    throw new DockerError(fromDaemon(`endpoint with name ${container.name} already exists in network ${word}`));
  if (!left.includes(network)) throw unsupported('way to join a new network', 'Connect it to one that it has left.');
  const known = [...container.names, hostOf(lab.plan, container.host).address];
  const added = [...options.all('alias'), ...options.all('ip')].filter((each) => !known.includes(each));
  warnNotApplied(request, added, `${container.name} keeps its names and its address`);
  await setDisconnection(arena, [container], { left: left.filter((each) => each !== network) });
  return 0;
};
