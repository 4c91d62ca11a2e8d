/** Injects the faults of a lesson's steps and of a learner's what-ifs, and describes them. */
import type { SimCluster } from '../../arena/sim-cluster.js';
import { LabError } from '../../base/errors.js';
import type { Fault } from '../../base/fault.js';
import type { ScriptStep } from '../format/step.js';
import type { Note, Text, WhatIf } from '../types.js';
import { fieldsOf, verbatim } from './fields.js';

const VERBS = {
  start: { method: 'release', en: 'starts', zh: '启动' },
  kill: { method: 'kill', en: 'crashes', zh: '崩溃' },
  pause: { method: 'pause', en: 'freezes', zh: '暂停' },
  resume: { method: 'resume', en: 'resumes', zh: '恢复运行' },
  losePower: { method: 'powerOff', en: 'loses power', zh: '断电' },
  restorePower: { method: 'powerOn', en: 'has power again', zh: '恢复供电' },
} as const;
type Verb = keyof typeof VERBS;

const note = (nodes: readonly string[], label: Text): Note => ({ kind: 'fault', nodes, label, fields: {} });

/** `target` is a process. The power verbs also accept a machine. */
function apply(cluster: SimCluster, verb: Verb, target: string): Note {
  const { method, en, zh } = VERBS[verb];
  const label = { en: `${target} ${en}`, zh: `${target} ${zh}` };
  const service = cluster.services.find(({ id }) => id === target);
  if (method === 'powerOff' || method === 'powerOn') {
    const machine = service?.machine ?? target;
    cluster[method](machine);
    return note(
      cluster.services.filter((each) => each.machine === machine).map(({ id }) => id),
      label,
    );
  }
  if (service === undefined)
    throw new LabError('USAGE', `${target} is a machine`, { remedy: `Name a process after \`${verb}\`.` });
  if ((cluster.running(target) === undefined) !== (verb === 'start'))
    throw new LabError('USAGE', `cannot ${verb} ${target}: it is ${verb === 'start' ? 'already' : 'not'} running`, {
      remedy: `${verb === 'start' ? 'Kill' : 'Start'} it in an earlier step, or remove this step.`,
    });
  cluster[method](target);
  return note([target], label);
}

function inject({ world }: SimCluster, fault: Fault): Note {
  world.inflict(fault);
  const fields = fieldsOf(fault);
  if ('on' in fault) return { ...note(fault.on, verbatim(`${fault.type} ${fault.on}`)), fields };
  const link = `${fault.from} | ${fault.to}`;
  const label = fault.type === 'cut' ? { en: `cut ${link}`, zh: `切断 ${link}` } : verbatim(`${fault.type} ${link}`);
  return { ...note([...fault.from, ...fault.to], label), fields };
}

function heal({ world }: SimCluster): Note {
  world.heal();
  return note([], { en: 'faults healed', zh: '故障已修复' });
}

/** Returns no notes if the step has no fault. Throws LabError `USAGE` if its target is unsuitable. */
export function injectStep(cluster: SimCluster, step: ScriptStep): Note[] {
  const fault = step.net ?? step.disk;
  if (fault !== undefined) return [inject(cluster, fault)];
  if (step.heal !== undefined) return [heal(cluster)];
  return (Object.keys(VERBS) as Verb[]).flatMap((verb) => (step[verb] ?? []).map((id) => apply(cluster, verb, id)));
}

export function injectWhatIf(
  cluster: SimCluster,
  whatIf: Exclude<WhatIf, { type: 'drop' | 'delay' | 'run' }>,
): { row: Note; caption: Text } {
  if (whatIf.type === 'heal')
    return {
      row: heal(cluster),
      caption: {
        en: 'The links work again. On connections that are still open, TCP delivers the messages that were waiting.',
        zh: '链路恢复正常。在尚未关闭的连接上，TCP 会把滞留的消息继续送达。',
      },
    };
  if (whatIf.type === 'cut') {
    const [a, b] = whatIf.between;
    return {
      row: inject(cluster, { type: 'cut', from: [a], to: [b] }),
      caption: {
        en: `The link between ${a} and ${b} is cut. Neither side gets an error, so only a timeout can reveal it.`,
        zh: `${a} 与 ${b} 之间的链路被切断。双方都不会收到错误，只能靠超时发现。`,
      },
    };
  }
  const { node } = whatIf;
  if (whatIf.type === 'crash')
    return {
      row: apply(cluster, 'kill', node),
      caption: {
        en: `${node} crashes. It loses its memory and connections but keeps its disk. Sent messages still arrive.`,
        zh: `${node} 崩溃了。它的内存状态和连接全部丢失，磁盘数据仍在。已经发出的消息照常送达。`,
      },
    };
  if (cluster.running(node) !== undefined) cluster.kill(node);
  if (!cluster.world.machine(cluster.machineOf(node)).isUp) cluster.powerOn(cluster.machineOf(node));
  cluster.release(node);
  return {
    row: note([node], { en: `${node} restarts`, zh: `${node} 重启` }),
    caption: {
      en: `${node} starts as a new process. It knows only what is on its disk.`,
      zh: `${node} 以新进程的身份启动，只知道磁盘上保存的内容。`,
    },
  };
}
