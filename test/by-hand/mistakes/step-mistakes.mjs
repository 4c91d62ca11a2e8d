/**
 * Rules that omit, repeat or reorder steps, in the form of src/learn/mistakes/rule.ts. `mild` rules are expected to
 * leave a working cluster.
 */
import { HOSTS } from '../../../src/learn/live/lesson.js';
import { pasteTwice } from '../../../src/learn/mistakes/file-mistakes.js';
import { myidOf } from '../../../src/learn/mistakes/procedure.js';
import { omit } from '../../../src/learn/mistakes/rule.js';

const named = (steps, name) => steps.filter((step) => step.name === name);
const without = (steps, removed) => steps.filter((step) => !removed.includes(step));
const hostsOf = (steps) => HOSTS.filter((host) => steps.some((step) => step.host === host));

function insert(steps, index, added) {
  return [...steps.slice(0, index), ...added, ...steps.slice(index)];
}
const indexOf = (steps, name) => steps.findIndex((step) => step.name === name);
const after = (steps, name, added) => insert(steps, steps.findLastIndex((step) => step.name === name) + 1, added);

export const OMITTED = {
  serious: [
    ...['zoo.cfg', 'mkdir', 'myid', 'start-zookeeper', 'core-site.xml', 'hdfs-site.xml', 'start-journalnode'],
    ...['format', 'start-first-namenode', 'bootstrap-standby', 'start-second-namenode'],
    ...['format-zk', 'start-zkfc', 'start-datanode'],
  ].map(omit),
  mild: [omit('workers')],
};

const isHdfsStart = ({ run }) => /^hdfs --daemon start (namenode|zkfc|datanode)/.test(run);
const stopOf = ({ name, host, run }) => ({
  name: name.replace('start', 'stop'),
  host,
  run: run.replace('start', 'stop'),
});

/** Without -force, JournalNodes refuse a second format even after the answer Y, so they keep the first cluster. */
function secondFormat(steps, host, isForced) {
  const [{ name, run, input }] = named(steps, 'format');
  return isForced ? { name, host, run: `${run} -force` } : { name, host, run, input };
}

/**
 * Formats again on `role` after the step `point`. Hadoop's script refuses that while the host's NameNode runs, so the
 * student stops and restarts that `namenode`, or `all` but the JournalNodes, or all and also repeats the `bootstrap`.
 */
const formatAgain =
  (role, point, scope) =>
  ({ steps, values }, { pick }) => {
    const host = values[role];
    const isForced = scope === 'bootstrap' || pick([true, false]);
    const done = steps.slice(0, steps.findLastIndex((step) => step.name === point) + 1);
    const isOwnNameNode = (step) => step.host === host && step.run.endsWith('namenode');
    const stopped = done.filter(isHdfsStart).filter((step) => scope !== 'namenode' || isOwnNameNode(step));
    const restarts =
      scope === 'bootstrap' ? after(stopped, 'start-first-namenode', named(steps, 'bootstrap-standby')) : stopped;
    const added = [...stopped.map(stopOf).reverse(), secondFormat(steps, host, isForced), ...restarts];
    const restarted = [...new Set(restarts.map(({ name }) => name))].join(', ');
    const what = isForced ? 'A forced second format' : 'A second format';
    const description = `${what} on ${host} follows ${point}${restarted && `, and then ${restarted}`}.`;
    return { steps: after(steps, point, added), truth: { description, hosts: [host], step: 'format' } };
  };

function formatInsteadOfBootstrap({ steps, values }, { pick }) {
  const format = secondFormat(steps, values.second, pick([true, false]));
  const description = `The format is repeated on ${values.second} in place of bootstrap-standby.`;
  return {
    steps: steps.map((step) => (step.name === 'bootstrap-standby' ? format : step)),
    truth: { description, hosts: [values.second], step: 'format' },
  };
}

function repeatMyidElsewhere({ steps }, { shuffle }) {
  const [source, { host }] = shuffle(named(steps, 'myid'));
  const description = `The command that writes the myid of ${source.host} is repeated on ${host}.`;
  return {
    steps: after(steps, 'myid', [{ ...source, host }]),
    truth: { description, hosts: [host], file: 'myid', step: 'myid' },
  };
}

function appendMyidTwice({ steps, values }, { pick }) {
  const host = pick(HOSTS);
  const append = { name: 'myid', host, run: `echo ${myidOf(host)} >> ${values.dataDir}/myid` };
  return {
    steps: steps.flatMap((step) => (step.name === 'myid' && step.host === host ? [append, append] : [step])),
    truth: { description: `The ID is appended to myid twice on ${host}.`, hosts: [host], file: 'myid', step: 'myid' },
  };
}

const repeatLater =
  (name) =>
  ({ steps }, { pick }) => {
    const step = pick(named(steps, name));
    const point = pick([...new Set(steps.slice(steps.indexOf(step)).map((later) => later.name))]);
    const description = `The step ${name} is repeated on ${step.host} after ${point}.`;
    return { steps: after(steps, point, [step]), truth: { description, hosts: [step.host], step: name } };
  };

export const REPEATED = {
  serious: [
    ...['bootstrap-standby', 'start-second-namenode', 'put'].map((point) => formatAgain('first', point, 'namenode')),
    ...['format', 'start-second-namenode', 'put'].map((point) => formatAgain('second', point, 'namenode')),
    ...['start-datanode', 'put'].flatMap((point) => ['all', 'bootstrap'].map((it) => formatAgain('first', point, it))),
    formatInsteadOfBootstrap,
    ...['core-site.xml', 'hdfs-site.xml'].map(pasteTwice),
    repeatMyidElsewhere,
  ],
  mild: [
    appendMyidTwice,
    ...['start-zookeeper', 'start-journalnode', 'format', 'bootstrap-standby', 'format-zk'].map(repeatLater),
  ],
};

/** Performs `name` before `needed`, by moving one or the other. The truth's `step` is the one that came too early. */
const reorder =
  ([name, needed, moves = ['early', 'late']]) =>
  ({ steps }, { pick }) => {
    const [early, late] = [named(steps, name), named(steps, needed)];
    const isEarly = pick(moves) === 'early';
    const rest = without(steps, isEarly ? early : late);
    const description = isEarly
      ? `The step ${name} is brought forward to before ${needed}.`
      : `The step ${needed} is postponed until after ${name}.`;
    return {
      steps: isEarly ? insert(rest, indexOf(rest, needed), early) : after(rest, name, late),
      truth: { description, hosts: hostsOf(early), step: name, before: needed },
    };
  };

export const REORDERED = {
  serious: [
    ['myid', 'mkdir'],
    ['start-zookeeper', 'zoo.cfg'],
    ['start-zookeeper', 'myid'],
    ['format', 'hdfs-site.xml'],
    ['format', 'start-journalnode'],
    ['start-first-namenode', 'format'],
    ['bootstrap-standby', 'format'],
    ['bootstrap-standby', 'start-first-namenode'],
    ['start-second-namenode', 'bootstrap-standby'],
    ['format-zk', 'core-site.xml'],
    ['format-zk', 'start-zookeeper'],
    ['start-zkfc', 'format-zk'],
    ['start-zkfc', 'start-zookeeper'],
    ['start-datanode', 'hdfs-site.xml', ['early']],
  ].map(reorder),
  mild: [
    ['start-datanode', 'format', ['early']],
    ['start-journalnode', 'hdfs-site.xml'],
    ['put', 'start-datanode'],
    ['put', 'start-zkfc'],
  ].map(reorder),
};
