/** Translates the options of definitions/shape.ts into those of the API. */
import type { FixedEndpoints, RuntimeOptions, Shape } from '../cluster/plan/shape.js';
import { findFileKey } from '../config/zookeeper/keys.js';

export interface ShapeOptions extends FixedEndpoints, RuntimeOptions, Pick<Shape, 'observers' | 'manualFailover'> {
  readonly namenodes?: number;
  readonly datanodes?: number;
  readonly set?: Readonly<Record<string, string>>;
  /** `-D` of `halab run`: always a Hadoop property. */
  readonly define?: Readonly<Record<string, string>>;
}

export function shapeOf(options: ShapeOptions): Shape & FixedEndpoints & RuntimeOptions {
  const { namenodes, datanodes, observers, manualFailover, address, rpcPorts, httpPorts } = options;
  const settings = Object.entries(options.set ?? {});
  const isZoo = (key: string): boolean => findFileKey(key) !== undefined;
  return {
    nameNodes: namenodes,
    dataNodes: datanodes,
    observers,
    manualFailover,
    address,
    rpcPorts,
    httpPorts,
    hadoop: options.hadoop,
    zookeeper: options.zookeeper,
    kerberos: options.kerberos,
    config: { ...options.define, ...Object.fromEntries(settings.filter(([key]) => !isZoo(key))) },
    zoo: Object.fromEntries(settings.filter(([key]) => isZoo(key))),
  };
}
