import { expect, test } from 'vitest';
import { good, type Shape, type Thing } from '../../../../src/ui/pictures/facts/thing.ts';
import { mentionsIn } from '../../../../src/ui/pictures/scene/attention/mentions.ts';

const thingOf = (shape: Shape, key: string, name: string): Thing => ({
  ...good(''),
  key,
  shape,
  kind: '',
  name,
  details: [],
});
const things = [
  thingOf('service', 'service/default/web', 'web'),
  thingOf('owner', 'deployment/default/web', 'web'),
  thingOf('pod', 'pod/default/web-5d4f8-bv8tx', 'bv8tx'),
  thingOf('node', 'node/default/node-1', 'node-1'),
];

// biome-ignore format: one line for each case
test.each([
  ['Call `web`.', 'web: service deployment'],
  ['The Service `web` leads there.', 'web: service'],
  ['El Deployment\n`web` corre en `node-1`.', 'web: deployment; node-1: node'],
  ['Pero no `web`.', 'web: service deployment'],
  ['With `deploy/web` in the place of `web-5d4f8-bv8tx`', 'deploy/web: deployment; web-5d4f8-bv8tx: pod'],
  ['The pod `web`, the image `cafe/web`, the container `web`, and web.', ''],
  ['Run `kubectl get service web`:\n```sh\n$ echo `web`\n```\nIt runs on `node-1`.', 'node-1: node'],
])('%j names %j', (markdown, expected) => {
  const mentions = mentionsIn(markdown, things);
  const lines = mentions.map(({ keys, word }) => `${word}: ${keys.map((key) => key.split('/')[0]).join(' ')}`);
  expect(lines.join('; ')).toBe(expected);
});
