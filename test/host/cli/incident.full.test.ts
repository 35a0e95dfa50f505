/** Incidents for programs, with the built package: `incident --json`, the library and `serve --incident`. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { bin, dist } from '../../support/built-program.ts';

const env = { ...process.env, XDG_STATE_HOME: mkdtempSync(join(tmpdir(), 'k8sd-incident-')), K8SD_LANG: 'en' };
const node = (...words: string[]) => spawnSync(process.execPath, words, { env, encoding: 'utf8' });
const printed = JSON.parse(node(bin, 'incident', '--seed', '12', '--json').stdout);

test('--json has the promised fields', () => {
  expect(printed).toMatchObject({
    ...{ seed: 12, level: 1, system: expect.any(String), symptom: expect.any(String) },
    ticket: expect.stringMatching(/^A ticket from[\s\S]*Recent changes:\n {2}09:\d\d /),
    causes: [{ id: expect.any(String), area: expect.any(String), skills: expect.any(Array) }],
    solution: expect.arrayContaining([expect.any(String)]),
  });
});

test('--json has the mark of the catalogue, and warns only of another one', () => {
  const withMark = (mark: string) => node(bin, 'incident', '--seed', '12', '--json', '--catalogue', mark);
  expect(withMark(printed.catalogue)).toMatchObject({ status: 0, stderr: '' });
  const other = withMark(printed.catalogue === '0000' ? '0001' : '0000');
  expect(other).toMatchObject({ status: 0, stderr: expect.stringContaining("may not be the sender's incident") });
  expect(JSON.parse(other.stdout)).toEqual(printed);
});

test.each([
  ['incident --level 4', '--level takes 1, 2 or 3'],
  ['incident --seed x', '--seed takes a whole number'],
  ['incident --seed 1 --today', '--today chooses the seed'],
  ['incident --seed 1 --catalogue x', '--catalogue takes the mark'],
  ['incident --catalogue 3fa9', 'add --seed'],
  ['incident --port 1', 'add --room'],
  ['incident', 'needs a terminal'],
  ['serve --incident 1 --cluster ha', 'leave out --cluster'],
  ['serve --level 2', 'belong to --incident'],
  ['verify --incidents 5..1', 'takes a range'],
  ['verify --causes service-selektor', 'service-selector'],
])('%s gets one sentence', (line, sentence) => {
  expect(node(bin, ...line.split(' '))).toMatchObject({ status: 2, stderr: expect.stringContaining(sentence) });
});

test('the library gives the same incident, without the aids, and judges it', () => {
  const script = `
    import { createIncident } from '${pathToFileURL(join(dist, 'library.js'))}';
    const { cluster, ticket, solution, judge } = await createIncident({ seed: 12 });
    const [why, before] = [await cluster.run('why'), await judge()];
    for (const line of solution) await cluster.run(line);
    console.log(JSON.stringify({ ticket, why, before, after: await judge() }));
    await cluster.close();`;
  expect(JSON.parse(node('--input-type=module', '-e', script).stdout)).toMatchObject({
    ticket: printed.ticket,
    why: { exitCode: 1, stderr: expect.stringContaining('why is off') },
    before: { solved: false, causesLeft: 1, commands: 1 },
    after: { solved: true, failed: [], commands: 1 + printed.solution.length },
  });
});

test("serve gives the ticket, and an agent's token opens only /run and /judge", async () => {
  const server = spawn(process.execPath, [bin, 'serve', '--incident', '12', '--json'], { env });
  onTestFinished(() => void server.stdin.end());
  const [line] = await once(createInterface(server.stdout), 'line');
  const { ticket, control, agentToken } = JSON.parse(line);
  const post = async (path: string, body?: object) => {
    const headers = { authorization: `Bearer ${agentToken}` };
    const response = await fetch(control + path, { method: 'POST', headers, body: JSON.stringify(body) });
    return { status: response.status, ...((await response.json()) as object) };
  };
  expect(ticket).toBe(printed.ticket);
  expect(await post('/reset')).toMatchObject({ status: 404 });
  expect(await post('/run', { command: 'ls' })).toMatchObject({ status: 400 });
  expect(await post('/judge')).toMatchObject({ solved: false });
  for (const script of printed.solution) expect(await post('/run', { script })).toMatchObject({ exitCode: 0 });
  expect(await post('/judge')).toMatchObject({ solved: true, failed: [] });
});
