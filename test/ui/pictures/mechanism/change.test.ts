/** What the input log says about the user's commands and the learner's programs. */
import { expect, test } from 'vitest';
import { changesIn, hostsOf } from '../../../../src/ui/pictures/mechanism/change.ts';
import { commandsOfPrograms, requestsOfPrograms } from '../../../../src/ui/pictures/slowly/program-facts.ts';

const machines = ['laptop', 'node-1', 'node-2'];
const request = (method: string, path = '/api/v1/pods') => ({
  type: 'request',
  host: 'laptop',
  body: { method, path },
});
const file = (host: string) => ({ type: 'write-file', host, path: '/note' });
const power = { type: 'fault', fault: { kind: 'power', host: 'node-2' } };
const ofProgram = (line: string) => ({ program: 'mine.sh', host: 'node-1', line, at: 0 });
const logOf = (...inputs: object[]) => ({ inputs: inputs.map((logged, at) => ({ at, ...logged })) }) as never;

// biome-ignore format: one line for each case
test.each([
  ['a write', { input: request('POST') }, true, true],
  ['a fault', { input: power }, true, true],
  ['a file on a node', { input: file('node-1') }, true, true],
  ['a read', { input: request('GET') }, false, true],
  ['a file on the laptop', { input: file('laptop') }, false, false],
  ['a refused input', { input: power, refused: true }, false, false],
  ["a program's write", { input: request('POST'), command: ofProgram('kubectl run') }, false, false],
])('%s decides whether its command is replayed, without and with reads', (_, logged, isChange, withReads) => {
  const has = (reads: boolean) => changesIn(logOf(logged), [{ line: 'a', inputs: 0 }], machines, reads).length > 0;
  expect([has(false), has(true)]).toEqual([isChange, withReads]);
});

test('each typed command has its own inputs, and the newest comes first', () => {
  const inputs = [
    power,
    request('POST'),
    { type: 'feed' },
    { type: 'packet', host: 'node-1' },
    request('PUT'),
    file('node-1'),
    power,
  ];
  const log = logOf(...inputs.map((input) => ({ input })));
  const typed = [
    { line: 'first', inputs: 1 },
    { line: 'second', inputs: 4 },
  ];
  expect(changesIn(log, typed, machines, true)).toMatchObject([
    { line: 'second', atUs: 4, endUs: 6, direct: file('node-1'), hosts: ['node-1', 'node-2'] },
    { line: 'first', atUs: 1, endUs: 3, direct: undefined, hosts: [] },
  ]);
});

test('the last start of a program is a change too', () => {
  const start = { input: { type: 'start' }, command: ofProgram('bash mine.sh') };
  const log = logOf(start, { input: power }, start, { input: power });
  const typed = [1, 3].map((inputs) => ({ line: 'fault', inputs }));
  const changes = changesIn(log, typed, machines).map(({ atUs, line }) => `${atUs} ${line}`);
  expect(changes).toEqual(['3 fault', '2 bash mine.sh', '1 fault']);
});

test('a command whose first inputs are forgotten has no change', () => {
  const log = { inputs: [{ at: 9, input: power }], forgotten: { count: 5, kept: [], untilUs: 8 } } as never;
  const linesOf = (inputs: number) => changesIn(log, [{ line: 'a', inputs }], machines).map(({ line }) => line);
  expect([linesOf(4), linesOf(5)]).toEqual([[], ['a']]);
});

test.each([
  [{ type: 'fault', fault: { kind: 'partition', hosts: ['node-2', 'node-1'] } }, ['node-1', 'node-2']],
  [{ type: 'signal', process: 'node-2/kubelet' }, ['node-2']],
])('the input %j touches %j', (input, hosts) => {
  expect(hostsOf(input as never, machines)).toEqual(hosts);
});

test('only the requests of programs since the change have a sender', () => {
  const command = ofProgram('kubectl get');
  const log = logOf(
    { input: request('GET', '/early'), command },
    { input: request('GET', '/own'), command },
    { input: request('GET', '/typed'), command: { line: 'kubectl get' } },
    { input: file('node-1'), command },
  );
  expect([...requestsOfPrograms(log, 1)]).toEqual([['["GET","/own",null]', 'node-1/mine.sh']]);
});

test("a program's commands beside the API are facts, unless they are its routine", () => {
  const ran = (seconds: number, line: string, input: object = { type: 'run', args: [line] }) => ({
    at: seconds * 1e6,
    input,
    command: ofProgram(line),
  });
  const log = logOf(
    ran(4, 'iptables -A old'),
    ran(5, 'crictl ps'),
    ran(20, 'iptables -A old'),
    ran(21, 'crictl ps'),
    ran(22, 'etcdctl put a', request('POST', '/v3/kv/put')),
    ran(23, 'kubectl run a', request('POST')),
    ran(24, 'tee note', file('node-1')),
    { ...ran(25, 'ip link'), command: { line: 'ip link' } },
  );
  const fact = { kind: 'ran', actor: 'node-1/mine.sh', isProgram: true };
  expect(commandsOfPrograms(log, 20e6)).toMatchObject([
    { ...fact, atUs: 20e6, detail: 'iptables' },
    { ...fact, atUs: 22e6, detail: 'etcdctl put' },
  ]);
});
