/**
 * The command lines of the search for secrets. Each runs in bash, in the user's directory. A command that has no line
 * here runs the first example of its definition, so a new command is searched without a change to this file.
 */
import { program } from '../../src/cli/program.js';
import { REFUSED } from './planted.js';

const bothForms = (...lines) => lines.flatMap((line) => [line, `${line} --json`]);
const REPORTS = (name) => `--html out/${name}.html --markdown out/${name}.md`;
const SET = '--set site.set.key=@@--set@@';

/** Each of these must succeed. */
export const WITHOUT_LAB = [
  ...bothForms(
    'halab predict conf --verbose --failure active-killed --runs 1 --jobs 1',
    'halab predict compose --findings --verbose',
    'halab drill show drill.yaml',
    'halab drill check drill.yaml',
    'halab runbook unblock-fencing --cluster conf --full',
    'halab check --cluster conf --dry-run',
  ),
  `halab predict conf --failure active-killed --runs 2 --max-outage 1s ${SET} ${REPORTS('predict')} ` +
    `--junit out/predict.xml; test -s out/predict.xml`,
  'halab runbook unblock-fencing --cluster conf --script out/runbook.sh',
  'halab runbook hand-over --cluster conf --ansible out/ansible',
  'halab drill run drill.yaml --sim --record --verbose',
  `halab show latest --verbose ${REPORTS('drill')} --junit out/drill.xml --drill out/replay.yaml`,
  'halab show latest --entries',
  'halab show latest --json',
  `halab dash conf --sim --once ${SET}`,
  `halab explain apache --conf conf --verbose ${REPORTS('explain')} --record; test -s out/explain.html`,
  'halab explain apache --conf conf --json | grep ipmitool; test $? -lt 3',
  'halab show latest --entries',
  'halab sim --scenario ha --runs 1 --jobs 1',
  'halab recipe lock --sim --for 100ms',
  'halab learn',
];

export const OF_REFUSED_FILES = Object.keys(REFUSED).map(
  (name) => `halab predict refused/${name} --findings --verbose --json`,
);

export const START = [
  `halab up conf --profile fast --scripts run --timeout 200 ${SET}`,
  'halab kill-active --verbose',
  // The fence script really got its secrets.
  'grep -q @@fence operand@@ private/fenced',
];

/** Each of these must succeed. */
export const WITH_LAB = [
  `halab show latest --verbose ${REPORTS('kill')} --junit out/kill.xml`,
  'halab show latest --entries',
  'halab show latest --json',
  'halab show --outages',
  'halab dash --replay latest --svg out/replay.svg',
  'halab dash --once',
  'halab compare latest latest --verbose',
  'halab conf exported',
  'halab up --scripts stub --json',
  "halab kill-active --json --with 'own-login -p @@--with@@; halab kill active'",
  `halab show latest --verbose ${REPORTS('with')} --junit out/with.xml`,
  'halab show latest --entries',
  ...[
    'ssh 127.0.9.9 -p 1 own-login @@command of ssh@@',
    'docker login -u admin -p @@docker login@@',
    'docker run -e KEY=@@docker run@@ image',
    'kubectl delete pod a --token=@@kubectl@@',
  ].map((line) => `halab shell -c '${line}'; true`),
  ...bothForms('halab status', 'halab runs', 'halab list', 'halab logs -n 100000'),
  'halab status --cluster exported',
  'halab dash --cluster exported --once',
];

/** Their exit code is a verdict. */
export const VERDICTS = [
  ...bothForms('halab check --verbose', 'halab check --cluster exported --verbose'),
  'halab check --prometheus',
  'halab explain "$HALAB_DIR/logs" --verbose --json',
  'halab drill run drill.yaml --existing',
];

export const WITH_OTHER_LABS = [
  'halab up compose --profile fast --timeout 200 --json',
  'halab shell -c "docker compose ps; docker inspect compose-m1-1; docker compose logs m1"; true',
  'halab conf exported-compose',
  'halab down',
  `halab run --topology conf --drill kill-active --json --junit out/run.xml ${SET} -- ` +
    'hdfs dfs -D site.key=@@command of run@@ -mkdir -p /a',
];

/** Commands whose first example would not end, or would start a second lab. */
const OWN_LINES = {
  relay: 'halab relay zk1 no-route',
  'start-here': 'halab start-here --help',
  // The first examples wait for a timer.
  pause: 'halab pause dn3',
  restart: 'halab restart dn3',
};

function* commandsBelow(parent, path = []) {
  for (const command of parent.commands) {
    const name = [...path, command.name()];
    if (command.commands.length === 0) yield { name: name.join(' '), example: command.examples[0].line };
    else yield* commandsBelow(command, name);
  }
}

/** For every other command of the table. They run in any state of the lab, so they may fail. */
export function otherLines(): string[] {
  const written = [...WITHOUT_LAB, ...START, ...WITH_LAB, ...VERDICTS, ...WITH_OTHER_LABS];
  return [...commandsBelow(program())]
    .filter(({ name }) => !written.some((line) => `${line} `.startsWith(`halab ${name} `)))
    .map(({ name, example }) => OWN_LINES[name] ?? example)
    .map((line) => (/^halab (net|disk|hold|kill|pause|stop) /.test(line) ? `${line}; halab heal` : line));
}
