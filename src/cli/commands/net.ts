/** `halab net …`: what stands between roles and hosts. Each is one or more faults of base/fault.ts. */
import { durationMs } from '../../base/duration.js';
import { LabError } from '../../base/errors.js';
import type { Lab } from '../../cluster/lab.js';
import { inflict, partiesOf, type BreakOptions } from '../inflict.js';

export interface NetOptions extends BreakOptions {
  readonly oneWay?: boolean;
  readonly jitter?: string;
  readonly port?: string;
  readonly from?: string;
  readonly over?: string;
}

async function between(
  lab: Lab,
  from: string,
  to: string,
  { oneWay }: NetOptions,
): Promise<{ from: readonly string[]; to: readonly string[]; oneWay?: boolean }> {
  const [a, b] = [await partiesOf(lab, from), await partiesOf(lab, to)];
  return { from: a, to: b, ...(oneWay === true ? { oneWay } : {}) };
}

/** Also `halves`, where nobody may be in both. */
export function cut(from: string, to: string, options: NetOptions): Promise<void> {
  return inflict(options, async (lab) => [{ type: 'cut', ...(await between(lab, from, to, options)) }]);
}

export function halves(one: string, other: string, options: NetOptions): Promise<void> {
  return inflict(options, async (lab) => {
    const parts = await between(lab, one, other, options);
    const both = parts.from.find((party) => parts.to.includes(party));
    if (both !== undefined) throw new LabError('USAGE', `${both} stands on both sides`);
    return [{ type: 'cut', ...parts }];
  });
}

/** From everybody, clients too; of a host, its roles still see each other. */
export function isolate(targets: readonly string[], options: NetOptions): Promise<void> {
  return inflict(options, async (lab) => [
    {
      type: 'cut',
      from: await partiesOf(lab, ...targets),
      to: ['*'],
      ...(options.oneWay === true ? { oneWay: true } : {}),
    },
  ]);
}

export function dark(hosts: readonly string[], options: NetOptions): Promise<void> {
  return inflict(options, async (lab) => {
    const parties = await partiesOf(lab, ...hosts);
    const role = parties.find((party) => !lab.plan.hosts.some(({ name }) => name === party));
    if (role !== undefined)
      throw new LabError('USAGE', `${role} is no host: only a host goes dark`, {
        remedy: `cut a role off with \`halab net isolate ${role}\``,
      });
    return [{ type: 'cut', from: parties, to: ['*'] }];
  });
}

export function bridge(one: string, other: string, options: NetOptions): Promise<void> {
  return inflict(options, async (lab) => {
    const parts = await between(lab, one, other, {});
    const over = await partiesOf(lab, options.over!);
    const both = over.find((party) => [...parts.from, ...parts.to].includes(party));
    if (both !== undefined) throw new LabError('USAGE', `${both} is the bridge, and cannot be one of its ends`);
    return [{ type: 'cut', ...parts }];
  });
}

export function delay(from: string, to: string, time: string, options: NetOptions): Promise<void> {
  return inflict(options, async (lab) => [
    {
      type: 'delay',
      ...(await between(lab, from, to, options)),
      delayMs: durationMs(time, 'delay'),
      ...(options.jitter === undefined ? {} : { jitterMs: durationMs(options.jitter, '--jitter') }),
    },
  ]);
}

export function loss(from: string, to: string, part: string, options: NetOptions): Promise<void> {
  return inflict(options, async (lab) => {
    const match = /^(\d+(?:\.\d+)?)(%?)$/.exec(part);
    if (match === null) throw new LabError('USAGE', `loss ${part}: no part`, { remedy: 'write it as 30% or as 0.3' });
    const chance = Number(match[1]) / (match[2] === '%' ? 100 : 1);
    return [{ type: 'loss', ...(await between(lab, from, to, options)), chance }];
  });
}

const SUFFIXES: Readonly<Record<string, number>> = { '': 1, K: 1024, M: 1024 ** 2, G: 1024 ** 3 };

export function bandwidth(from: string, to: string, rate: string, options: NetOptions): Promise<void> {
  return inflict(options, async (lab) => {
    const match = /^(\d+(?:\.\d+)?)([KMG]?)$/i.exec(rate);
    if (match === null)
      throw new LabError('USAGE', `bandwidth ${rate}: no rate`, { remedy: 'write bytes a second, as 500, 64K or 1M' });
    const bytesPerSecond = Number(match[1]) * SUFFIXES[match[2]!.toUpperCase()]!;
    return [{ type: 'bandwidth', ...(await between(lab, from, to, options)), bytesPerSecond }];
  });
}

export function refuse(targets: readonly string[], options: NetOptions): Promise<void> {
  return inflict(options, async (lab) => [
    {
      type: 'refuse',
      from: options.from === undefined ? ['*'] : await partiesOf(lab, options.from),
      to: await partiesOf(lab, ...targets),
      ...(options.port === undefined ? {} : { port: Number(options.port) }),
    },
  ]);
}

export function halfOpen(from: string, to: string, options: NetOptions): Promise<void> {
  return inflict(options, async (lab) => [{ type: 'halfOpen', ...(await between(lab, from, to, {})) }]);
}

export function unresolve(targets: readonly string[], options: NetOptions): Promise<void> {
  return inflict(options, async (lab) => [
    {
      type: 'unresolved',
      from: options.from === undefined ? ['*'] : await partiesOf(lab, options.from),
      to: await partiesOf(lab, ...targets),
    },
  ]);
}
