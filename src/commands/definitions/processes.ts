/** Definitions of the commands that signal a lab's processes. command.ts explains the methods. */
import type { Verb } from '../../arena/actions.js';
import type { HalabCommand } from '../command.js';
import { TARGETS } from './faults.js';

export function addProcessCommands(halab: HalabCommand): void {
  const add = (verb: Verb, description: string): HalabCommand =>
    halab
      .command(verb)
      .group('faults')
      .description(description)
      .argument('<targets...>', TARGETS)
      .acts(async () => (await import('../actions/act.js')).act(verb));

  const commands = [
    add('kill', 'Kill processes with SIGKILL, like a crash')
      .option('--for <duration>', 'Wait, then start them again after this time (20s, 2m) or on Ctrl-C')
      .option('--power-loss', 'For whole hosts: also make them unreachable and discard unsynced data')
      .example('halab kill active', 'Kill the active NameNode')
      .example('halab kill m1 --power-loss --for 30s', 'Cut the power of a host for 30 seconds'),
    add('pause', 'Freeze processes with SIGSTOP, like a long GC pause')
      .option('--for <duration>', 'Wait, then resume them after this time (20s, 2m) or on Ctrl-C')
      .example('halab pause active --for 20s', 'Freeze the active NameNode for 20 seconds'),
    add('resume', 'Resume frozen processes with SIGCONT').example('halab resume nn1', 'Resume a frozen NameNode'),
    add('stop', 'Stop processes with SIGTERM, without a handover')
      .targetHint('To stop the whole lab, run `halab down`.')
      .example('halab stop jn3', 'Shut down a JournalNode'),
    add('start', 'Start processes that are not running')
      .targetHint('To start the whole lab, run `halab up`.')
      .example('halab start nn1', 'Start a killed NameNode again'),
    add('restart', 'Stop processes and start them again')
      .option('--hadoop <version|dir>', 'Move HDFS roles to this release, as in a prepared rolling upgrade')
      .option('--zookeeper <version|dir>', 'Move ZooKeeper servers to this release')
      .completes({ '--hadoop': ['hadoop', 'directory'], '--zookeeper': ['zookeeper', 'directory'] })
      .example('halab restart standby', 'Restart the standby')
      .example('halab restart nn2 --hadoop 3.4.3', 'Upgrade one NameNode'),
  ];
  for (const command of commands) command.jsonOption().labOptions();
}
