/** The programs that can restart a host's daemons. */
import type { Daemon, Host } from './host.js';

export interface Supervisor {
  /** The daemons that it must start itself, because they are its children. */
  readonly children: readonly Daemon[];
  readonly pidFile: string;
  /** `children` are those of its children that belong on this host. */
  switchOn(host: Host, children: readonly Daemon[]): Promise<unknown>;
}

export const SUPERVISORD: Supervisor = {
  children: ['journalnode', 'namenode', 'zkfc'],
  pidFile: '/run/supervisord.pid',
  switchOn: (host, children) =>
    host.run('root', `supervisord -c /etc/supervisor/supervisord.conf && supervisorctl start ${children.join(' ')}`),
};

export const WATCHDOG: Supervisor = {
  children: [],
  pidFile: '/run/hadoop/watchdog.pid',
  async switchOn(host) {
    if (!host.daemons.includes('namenode')) return;
    await host.run(
      'hdfs',
      `namenode-watchdog &>> /var/log/hadoop/watchdog.log < /dev/null & echo $! > ${this.pidFile}`,
    );
  },
};

/** Kills any supervisor. Its daemons keep running, as children of pid 1. */
export async function switchOffSupervisors(host: Host): Promise<void> {
  for (const { pidFile } of [SUPERVISORD, WATCHDOG])
    await host.run(
      'root',
      `test -e ${pidFile} || exit 0
       pid=$(< ${pidFile}) && rm ${pidFile} && kill -9 "$pid" && tail --pid="$pid" -s 0.1 -f /dev/null`,
    );
}
