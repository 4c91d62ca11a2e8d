/** `docker version` and `info`, which scripts call to see whether Docker is there. */
import { print } from '../../shared/terminal.js';
import { unsupported, type Handler } from './request.js';
import { formatRows } from './template.js';

/** The releases whose output the lab follows. */
const [DOCKER, COMPOSE] = ['28.2.2', '5.5.1'];

export const version: Handler = ({ isCompose, command, options }) => {
  const [product, number] = isCompose ? ['Docker Compose', COMPOSE] : ['Docker', DOCKER];
  const format = options.last('format') ?? 'pretty';
  const ofDocker =
    command === 'info'
      ? { ServerVersion: number, OSType: 'linux' }
      : { Client: { Version: number }, Server: { Version: number } };
  if (isCompose && !/^(pretty|json)$/.test(format)) throw unsupported(`format ${format}`, 'Use --short.');
  if (options.has('short')) print(number);
  else if (format === 'pretty') print(`${product} version ${number}, emulated by halab`);
  else print(formatRows(format, [isCompose ? { version: `v${number}` } : ofDocker], {}).join('\n'));
  return 0;
};
