/** A server that stands for another machine. It has its own process, because the tests block while a script runs. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';

const PROGRAM = `
let count = 0;
const server = net.createServer((socket) => {
  fs.writeFileSync(process.argv[1], String(++count));
  socket.on('error', () => {}).end('HTTP/1.0 200 OK\\r\\n\\r\\n').resume();
});
server.listen(0, '127.0.0.1', () => console.log(server.address().port));
process.stdin.on('end', () => process.exit()).resume();`;

export async function startStandInServer(countFile: string) {
  writeFileSync(countFile, '0');
  const child = spawn(process.execPath, ['-e', PROGRAM, countFile], { stdio: ['pipe', 'pipe', 'inherit'] });
  const port = Number(String(await once(child.stdout, 'data')));
  let seen = 0;
  return {
    port,
    /** The connections since the last call. The server accepts them in order, so it has counted all before this one. */
    async connections(): Promise<number> {
      await connect(port, '127.0.0.1').toArray();
      const before = seen;
      seen = Number(readFileSync(countFile, 'utf8'));
      return seen - before - 1;
    },
    stop: () => void child.stdin.end(),
  };
}
