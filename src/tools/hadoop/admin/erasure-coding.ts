/** `hdfs ec`. Mirrors org.apache.hadoop.hdfs.tools.ECAdmin. */
import { wholePolicy } from '../../../wire/hadoop/erasure-policy.js';
import type { ErasureCodingPolicyProto } from '../../../wire/hadoop/gen/hdfs.js';
import { options, popFlag, popValue } from '../fs-shell/command.js';
import { LineFault } from '../fs-shell/fault.js';
import { CallFault } from '../dfsadmin/fault.js';
import { loadPolicies } from './ec-policy-file.js';
import { longUsage, pretty, type AdminCommand, type AdminTool, type AdminWorld } from './admin-tool.js';
import { ERASURE_CODING } from './help.js';

/** What Hadoop's client knows again; the rest is a RemoteException. */
const UNWRAPS = [
  'org.apache.hadoop.security.AccessControlException',
  'org.apache.hadoop.hdfs.server.namenode.SafeModeException',
];
const UNWRAPS_OF_PATH = [
  ...UNWRAPS,
  'org.apache.hadoop.hdfs.protocol.UnresolvedPathException',
  'java.io.FileNotFoundException',
  'org.apache.hadoop.hdfs.protocol.NoECPolicySetException',
];

const STATES = ['', 'DISABLED', 'ENABLED', 'REMOVED'];

function policyText(policy: ErasureCodingPolicyProto): string {
  const { id, name, schema, cellSize } = wholePolicy(policy);
  const options = schema.options.map(({ key, value }) => `, ${key}=${value}`).join('');
  return (
    `ErasureCodingPolicy=[Name=${name}, Schema=[ECSchema=[Codec=${schema.codecName}, ` +
    `numDataUnits=${schema.dataUnits}, numParityUnits=${schema.parityUnits}${options}]], CellSize=${cellSize}, ` +
    `Id=${id}], State=${STATES[policy.state ?? 0] ?? ''}`
  );
}

/** A word is left over. */
function tooMany(name: string, words: readonly string[], { err }: AdminWorld): boolean {
  if (words.length > 0) err(`${name}: Too many arguments`);
  return words.length > 0;
}

/** A command about one policy. */
const onPolicy =
  (
    name: string,
    method: 'enableErasureCodingPolicy' | 'disableErasureCodingPolicy' | 'removeErasureCodingPolicy',
    done: string,
  ): AdminCommand =>
  async (words, world) => {
    const ecPolicyName = popValue('-policy', words);
    if (ecPolicyName === undefined) {
      world.err(`Please specify the policy name.\nUsage: ${longUsage(erasureCoding, name)}`);
      return 1;
    }
    if (tooMany(name, words, world)) return 1;
    await world.call(method, { ecPolicyName }, { unwraps: UNWRAPS });
    world.out(`Erasure coding policy ${ecPolicyName}${done}`);
    if (method === 'enableErasureCodingPolicy') {
      const { response } = await world.call('getECTopologyResultForPolicies', { policies: [ecPolicyName] });
      if (!response.isSupported)
        world.err(
          `Warning: The cluster setup does not support EC policy ${ecPolicyName}. Reason: ${response.resultMessage}`,
        );
    }
    return 0;
  };

/** What is said where files are, that stay as they are. */
async function warnUnlessEmpty(path: string, warning: string, { out, call, pathOf }: AdminWorld): Promise<void> {
  const listing = { src: pathOf(path), startAfter: Buffer.alloc(0), needLocation: false };
  const { dirList } = await call('getListing', listing, { path });
  if ((dirList?.partialListing.length ?? 0) > 0) out(warning);
}

export const erasureCoding: AdminTool = {
  name: 'ec',
  help: ERASURE_CODING,
  commands: {
    async '-listPolicies'(words, world) {
      if (tooMany('-listPolicies', words, world)) return 1;
      const { ecPolicies } = await world.call('getErasureCodingPolicies', {});
      world.out(
        ecPolicies.length === 0 ? 'There is no erasure coding policies in the cluster.' : 'Erasure Coding Policies:',
      );
      for (const policy of ecPolicies) world.out(policyText(policy));
      return 0;
    },
    async '-addPolicies'(words, world) {
      const file = popValue('-policyFile', words);
      if (file === undefined) {
        world.err(`Please specify the path with -policyFile.\nUsage: ${longUsage(erasureCoding, '-addPolicies')}`);
        return 1;
      }
      if (tooMany('-addPolicies', words, world)) return 1;
      const policies = loadPolicies(file);
      if (policies.length === 0) {
        world.out(`No EC policy parsed out from ${file}`);
        return 0;
      }
      const { responses } = await world.call(
        'addErasureCodingPolicies',
        { ecPolicies: policies },
        { unwraps: UNWRAPS },
      );
      for (const { policy, succeed, errorMsg } of responses) {
        const failure = succeed ? ' succeed.' : ` failed and error message is ${errorMsg}`;
        world.out(`Add ErasureCodingPolicy ${wholePolicy(policy).name}${failure}`);
      }
      return 0;
    },
    async '-getPolicy'(words, world) {
      const path = popValue('-path', words);
      if (path === undefined) {
        world.err(`Please specify the path with -path.\nUsage: ${longUsage(erasureCoding, '-getPolicy')}`);
        return 1;
      }
      if (tooMany('-getPolicy', words, world)) return 1;
      const { ecPolicy } = await world.call('getErasureCodingPolicy', { src: world.pathOf(path) }, { path });
      world.out(
        ecPolicy === undefined ? `The erasure coding policy of ${path} is unspecified` : wholePolicy(ecPolicy).name,
      );
      return 0;
    },
    '-removePolicy': onPolicy('-removePolicy', 'removeErasureCodingPolicy', 'is removed'),
    async '-setPolicy'(words, world) {
      const path = popValue('-path', words);
      if (path === undefined) {
        world.err(
          `Please specify the path for setting the EC policy.\nUsage: ${longUsage(erasureCoding, '-setPolicy')}`,
        );
        return 1;
      }
      const named = popValue('-policy', words);
      const replicate = popFlag('-replicate', words);
      if (tooMany('-setPolicy', words, world)) return 1;
      if (replicate && named !== undefined) {
        world.err('-setPolicy: -replicate and -policy cannot been used at the same time');
        return 2;
      }
      const ecPolicyName = replicate ? 'replication' : named;
      try {
        const request = { src: world.pathOf(path), ecPolicyName };
        await world.call('setErasureCodingPolicy', request, { path, unwraps: UNWRAPS_OF_PATH });
      } catch (error) {
        world.err(pretty(error));
        return 3;
      }
      const set = ecPolicyName ?? 'default';
      world.out(`Set ${set} erasure coding policy on ${path}`);
      const warning =
        'Warning: setting erasure coding policy on a non-empty directory will not automatically convert existing ' +
        `files to ${set} erasure coding policy`;
      await warnUnlessEmpty(path, warning, world);
      return 0;
    },
    async '-unsetPolicy'(words, world) {
      const path = popValue('-path', words);
      if (path === undefined) {
        world.err(`Please specify a path.\nUsage: ${longUsage(erasureCoding, '-unsetPolicy')}`);
        return 1;
      }
      if (tooMany('-unsetPolicy', words, world)) return 1;
      try {
        await world.call('unsetErasureCodingPolicy', { src: world.pathOf(path) }, { path, unwraps: UNWRAPS_OF_PATH });
      } catch (error) {
        world.err(pretty(error));
        if (error instanceof CallFault && error.className.endsWith('.NoECPolicySetException'))
          world.err(
            "Use '-setPolicy -path <PATH> -replicate' to enforce default replication policy irrespective of EC " +
              'policy defined on parent.',
          );
        return 2;
      }
      world.out(`Unset erasure coding policy from ${path}`);
      const warning =
        'Warning: unsetting erasure coding policy on a non-empty directory will not automatically convert existing ' +
        'files to replicated data.';
      await warnUnlessEmpty(path, warning, world);
      return 0;
    },
    async '-listCodecs'(words, world) {
      if (tooMany('-listCodecs', words, world)) return 1;
      const { codec } = await world.call('getErasureCodingCodecs', {});
      world.out(
        codec.length === 0
          ? 'No erasure coding codecs are supported on the cluster.'
          : 'Erasure Coding Codecs: Codec [Coder List]',
      );
      for (const { codec: name, coders } of codec) world.out(`\t${name.toUpperCase()} [${coders.toUpperCase()}]`);
      return 0;
    },
    '-enablePolicy': onPolicy('-enablePolicy', 'enableErasureCodingPolicy', ' is enabled'),
    '-disablePolicy': onPolicy('-disablePolicy', 'disableErasureCodingPolicy', ' is disabled'),
    async '-verifyClusterSetup'(words, world) {
      const named = popFlag('-policy', words);
      if (named) options(words, { least: 1 });
      try {
        const policies = named ? words : [];
        const { response } = await world.call('getECTopologyResultForPolicies', { policies });
        world.out(response.resultMessage);
        return response.isSupported ? 0 : 2;
      } catch (error) {
        if (!(error instanceof CallFault) || !error.className.endsWith('.HadoopIllegalArgumentException')) throw error;
        throw new LineFault(error.message, 'HadoopIllegalArgumentException');
      }
    },
  },
};
