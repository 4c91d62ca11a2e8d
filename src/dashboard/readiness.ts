/** The readiness model's answer for a scene. It is computed once for each status, not for each frame. */
import type { LabStatus } from '../cluster/status.js';
import { assessServices, readinessFrom, type Assessment } from '../readiness/assess.js';
import { normallyLagging } from '../readiness/normal-lag.js';
import type { Readiness } from '../readiness/readiness.js';
import { isStopped } from './history/service.js';
import type { Scene } from './scene.js';

interface Assessed {
  readonly services: readonly Assessment[];
  readonly readiness: Readiness;
}

const assessed = new WeakMap<LabStatus, Assessed>();

export function assessmentOf({ map, status }: Scene['history']): Assessed {
  const known = assessed.get(status);
  if (known !== undefined) return known;
  const services = assessServices(map, status);
  const result = { services, readiness: readinessFrom(services, status) };
  assessed.set(status, result);
  return result;
}

export function readinessOf({ history, replay }: Pick<Scene, 'history' | 'replay'>): Readiness {
  const { map, status, isRecording } = history;
  const unknown = (summary: string): Readiness => ({
    verdict: 'unknown',
    findings: [],
    unverified: [{ id: 'no-standby', nameservice: map.nameservice, summary, decisive: true }],
    successors: [],
  });
  // In these cases, a role that has not been heard of would count as stopped.
  if (replay?.incident !== undefined) return unknown('logs do not show the state of every role');
  if (isRecording ? isStopped(history) : status.probedAt === 0) return unknown('no role has been probed yet');
  const { readiness } = assessmentOf(history);
  if (!isRecording) return readiness;
  // The model reports each value that was not recorded as a risk, or as one that could not be read.
  const findings = readiness.findings.filter(({ severity, blocksWrites }) => severity === 'not-ready' || blocksWrites);
  const verdict = readiness.verdict === 'not-ready' ? 'not-ready' : 'unknown';
  return { ...unknown('a recording has no health checks or settings'), verdict, findings };
}

/** The standbys whose lag is known to be normal. */
export const normalLagsOf = (scene: Scene): readonly string[] =>
  normallyLagging(scene.history.status, readinessOf(scene));
