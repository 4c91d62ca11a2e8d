import { expect, test } from 'vitest';
import { zooText } from '../../src/cluster/plan/render.js';
import { parseJavaProperties } from '../../src/config/properties.js';

test('a rendered zoo.cfg has the same settings, whatever their keys and values contain', () => {
  const settings = [
    ['dataDir', '/data\ndataLogDir=/elsewhere'],
    ['odd key=1', 'C:\\path\\'],
    ['#name', 'é😀'],
    ['tickTime', '2000'],
  ];
  const host = { name: 'm1', address: '127.0.0.1', portShift: 0 };
  const zoo = { properties: new Map(settings.map(([key, value]) => [key, { value }])) };
  const file = Buffer.from(zooText({ plan: { hosts: [host] } }, zoo, host));
  const read = parseJavaProperties(file.toString('latin1'), 'zoo.cfg');
  expect(read.map(({ key, value }) => [key, value])).toEqual(settings);
});
