// Prints the milliseconds from importing halab to a written file. After a line of input, prints those of `stop`.
import { once } from 'node:events';
import { request } from 'node:http';

async function put(url, body) {
  const [response] = await once(request(url, { method: 'PUT' }).end(body), 'response');
  response.resume();
  return response;
}

let begin = performance.now();
const { startLab } = await import('halab');
const lab = await startLab({ profile: 'fast' });
const active = await lab.waitForActive();
const { webhdfs } = lab.endpoints.nameNodes.find(({ id }) => id === active);
const redirect = await put(`${webhdfs}/webhdfs/v1/first?op=CREATE`);
const { statusCode } = await put(redirect.headers.location, 'first');
if (statusCode !== 201) throw new Error(`The write was answered with ${statusCode}.`);
console.log(performance.now() - begin);
await once(process.stdin, 'data');
begin = performance.now();
await lab.stop();
console.log(performance.now() - begin);
