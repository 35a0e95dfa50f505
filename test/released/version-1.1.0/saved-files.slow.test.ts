/**
 * Files that version 1.1.0 (commit 02aa3091) wrote; never make them again. `NAME.expected` is what that version printed for `NAME.check.sh`.
 * `daemons.sh` made its session. The incident is unfinished, with a hint, a note and a ConfigMap.
 */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { openSession } from '../../../src/shell/laptop/sessions/open-session.ts';
import { sessionFromJson } from '../../../src/shell/laptop/sessions/session-text.ts';
import { sandboxRecords } from '../../../src/sim/linux/containerd/sandbox-record.ts';
import { openTutor } from '../../ui/ink/open-tutor.ts';

function saved(name: string): string {
  const bytes = readFileSync(join(import.meta.dirname, name));
  return String(name.endsWith('.br') ? brotliDecompressSync(bytes) : bytes);
}

test.each([
  ['calls', undefined],
  ['calls', 0],
  ['daemons', 0],
])(
  'the session %s goes on working (longest replay: %s)',
  async (name, maxRows) => {
    const read = sessionFromJson(saved(`${name}.k8sd.br`));
    if (!read.ok) throw new Error(read.problem);
    const { world, lost } = await openSession(read.session, maxRows === undefined ? {} : { maxRows });
    expect(lost).toEqual([]);
    expect((await enter(world).shell.runScript(saved(`${name}.check.sh`))).stdout).toBe(saved(`${name}.expected`));
    expect(world.crashes).toEqual([]);
    // That version kept no pause processes, namespaces or interface indexes.
    const { state } = world.kernel;
    const pods = [...state.hosts.keys()].flatMap((host) =>
      sandboxRecords(state, host).flatMap((record) => (record.sandbox.config.hostNetwork ? [] : { host, ...record })),
    );
    expect(pods.length).toBeGreaterThan(2);
    expect(new Set(pods.map(({ host, veth }) => `${host} ${veth?.index}`)).size).toBe(pods.length);
    const { host, pausePid, netns, veth, sandbox } = pods.at(-1)!;
    const line = `ssh ${host} 'ip netns identify ${pausePid}; nsenter -t ${pausePid} -n ip -br address show eth0'`;
    const words = (await enter(world).shell.runScript(line)).stdout.trim().split(/\s+/);
    expect(words).toEqual([netns, `eth0@if${veth?.index}`, 'UP', `${sandbox.ip}/24`]);
  },
  180_000,
);

const ID = 'incident-1-1-network';

async function openIncident(change = (file: string) => file) {
  const home = mkdtempSync(join(tmpdir(), 'k8sd-1.1.0-'));
  const folder = join(home, 'k8s-descompuesto');
  mkdirSync(join(folder, 'lessons'), { recursive: true });
  writeFileSync(join(folder, 'progress.json'), saved('on-call-progress.json'));
  writeFileSync(join(folder, `lessons/${ID}.json`), change(saved(`${ID}.json.br`)));
  const app = await openTutor(20, 'en', { lessonId: ID }, { XDG_STATE_HOME: home });
  onTestFinished(() => {
    app.close();
    rmSync(home, { recursive: true });
  });
  await expect.poll(() => app.tutor.run, { timeout: 180_000 }).toBeDefined();
  return { app, folder };
}

test('an unfinished incident continues, gets a version, and its repair is recorded with its hint', async () => {
  const { app, folder } = await openIncident();
  const read = (name: string) => JSON.parse(readFileSync(join(folder, name), 'utf8'));
  expect(app.tutor.run).toMatchObject({ arrival: 'back', arrivalNotes: { lost: [], hasOldCluster: false } });
  await app.run(
    `tr a-z A-Z < notes.txt; kubectl get configmap on-call -o jsonpath='{.data.who}-{.metadata.namespace}'`,
  );
  await app.sees(/FIRST GUESS: THE STORE[\s\S]*me-library/);
  app.tutor.options.lessons.keep();
  expect(read(`lessons/${ID}.json`).lesson.run.incident).toMatch(/^\d+ \{"version":2,/);
  await app.run('kubectl set selector service shelves app=shelves; advance 90s');
  await expect
    .poll(() => read('progress.json').learner?.attempts, { timeout: 180_000 })
    .toMatchObject([{ id: ID, kind: 'incident', skills: ['services'], outcome: 'hint', hints: [expect.any(String)] }]);
}, 400_000);

const withField = (field: string) => (file: string) => file.replace(/("incident":"\d+ \{)/, `$1${field},`);

test('an incident of a later version is set aside unchanged', async () => {
  const change = withField('\\"version\\":3');
  const { app, folder } = await openIncident(change);
  expect(app.tutor.run?.arrivalNotes?.keptAside).toMatchObject({ isNewer: true, file: `${ID}.json.newer-1` });
  expect(readdirSync(join(folder, 'lessons'))).toContain(`${ID}.json.newer-1`);
  expect(readFileSync(join(folder, `lessons/${ID}.json.newer-1`), 'utf8') === change(saved(`${ID}.json.br`))).toBe(
    true,
  );
}, 400_000);

test.each([
  ['\\"cure\\":[', '\\"cure\\":[7,', 'lesson.run.incident.incident.causes[0].cure[0]'],
  ['\\"trail\\":{', '\\"trial\\":{', 'lesson.run.incident.trail'],
  ['\\"host\\":\\"library.', '\\"host\\":\\"librery.', 'lesson.run.incident'],
])('damage in a saved incident is found: %s', (before, after, place) => {
  const file = saved(`${ID}.json.br`);
  const at = file.indexOf('"incident":"');
  expect(sessionFromJson(file.slice(0, at) + file.slice(at).replace(before, after))).toEqual({
    ok: false,
    problem: 'damaged',
    place,
  });
});
