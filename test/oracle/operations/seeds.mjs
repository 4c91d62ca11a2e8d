/** A seed such as `7` draws stops, starts and commands, and one such as `net-7` draws network faults. */
import { drawNetworkOperations } from './draw-network.mjs';
import { drawOperations } from './draw.mjs';

export const isSeed = (seed) => /^(net-)?\d+$/.test(seed);
export const numberOf = (seed) => Number(seed.replace('net-', ''));
export const operationsOf = (seed) =>
  (seed.startsWith('net-') ? drawNetworkOperations : drawOperations)(numberOf(seed));
