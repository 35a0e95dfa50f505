/** The hints and remarks of an incident are about the cluster as it is now. */
import { expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { draftOf } from '../../../src/lessons/incidents/draft.ts';
import type { Catalogue } from '../../../src/lessons/incidents/incident.ts';
import { IncidentRun, savedIncident } from '../../../src/lessons/incidents/play.ts';
import { taskOfDraft } from '../../../src/lessons/incidents/task.ts';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { setUp } from '../../../src/lessons/start/set-up.ts';
import { drawScene } from '../../../src/ui/ink/scene/draw-scene.ts';
import { createTheme } from '../../../src/ui/ink/theme.ts';
import { describeScene } from '../../../src/ui/pictures/scene/describe-scene.ts';
import { sceneOf } from '../../../src/ui/pictures/scene/scene-of.ts';
import { subjectOf } from '../../../src/ui/pictures/subject/subject.ts';
import { focusOf } from '../../../src/ui/tutor/modes/lesson/view/lesson-frame.ts';
import { VARIATION } from '../../support/sweep.ts';
import { fixedCatalogue } from './fixed-catalogue.ts';

async function play(catalogue: Catalogue) {
  const plan = { seed: 1, level: catalogue.causes.length };
  const draft = draftOf(catalogue, plan, 0)!;
  const { world, changeLog } = await setUp(taskOfDraft(draft, nodeFiles), nodeFiles);
  const run = new IncidentRun({ ...draft, plan, changeLog, symptom: { kind: 'release' } }, enter(world), nodeFiles);
  run.next();
  const type = (line: string) => run.prepared.shell.run(line, () => {}, new AbortController().signal);
  return {
    run,
    type,
    cure: (id: string) => type(draft.causes.find((cause) => cause.id === id)!.cure.join('; ')),
    async hint() {
      // A command ends the pause between hints.
      await type(`echo ${run.state.hints.length}`);
      await run.prepareHint();
      expect(run.hint()).toBe(true);
      return run.lesson.texts.en.hints[run.currentHints().at(-1)!];
    },
  };
}

test('hints follow the request to the cause that it meets, and on to the one that was hidden', async () => {
  const { cure, hint, run, type } = await play(fixedCatalogue('shop', 'store-selector', 'ingress-host'));
  const news = () => run.lesson.texts.en.ticket?.news;
  const first = await hint();
  expect(first).toMatch(/^\(\d\d:\d\d:\d\d\) The request ends at `ingress-nginx-controller`.*404/);
  // A change that leaves the request as it was does not bring the first hint back.
  await type('kubectl create configmap notes');
  expect(await hint()).toContain('the Ingress `shop`');
  expect(news()).toBeUndefined();

  await cure('ingress-host');
  await type('sleep 5');
  expect(await hint()).toContain('The request gets as far as `api`, whose call to `db:5432`');
  expect(news()).toBe('1 of 2 causes is gone.');
  expect(await hint()).toContain('the Service `db`');
  expect(await hint()).toContain('get service db');
  expect(await hint()).toContain('The cure');
  expect(run.hintInMs()).toBe(Number.POSITIVE_INFINITY);

  await cure('store-selector');
  await type('sleep 10');
  expect(await hint()).toContain('All causes are gone. Service is back.');
  expect(news()).toBe('2 of 2 causes are gone.');
  expect(run.lesson.texts.en.hints[run.currentHints()[0]!]).toBe(first);
});

test('a cause without effect counts as gone and gets no hint, until it does harm again', VARIATION, async () => {
  const { hint, run, type } = await play(fixedCatalogue('shop', 'foreign-pods', 'store-selector'));
  const news = () => run.lesson.texts.en.ticket?.news;
  const scale = "kubectl scale deploy $(kubectl get deploy -o wide | awk '/draft=/ {print $1}') --replicas";
  await type(`${scale} 0`);
  await run.observe();
  await expect.poll(news, { timeout: 60_000 }).toBe('1 of 2 causes is gone.');
  await hint();
  expect(await hint()).toContain('the Service `db`');
  await type(`${scale} 2`);
  // Only a hint that names a cause waits for the experiment.
  await hint();
  await hint();
  expect(news()).toBeUndefined();
});

test(
  'each cause gets its own last fix or none, also if the incident is saved while a command runs',
  VARIATION,
  async () => {
    const { run, type } = await play(fixedCatalogue('shop', 'pod-security', 'proxy-server'));
    const setPort = (port: number) =>
      `kubectl -n kube-system get cm kube-proxy -o yaml | sed -E '/server:/s/:[0-9]+$/:${port}/' | kubectl replace -f -`;
    await type(setPort(6444));
    await run.observe();
    await type('kubectl label ns shop pod-security.kubernetes.io/enforce=baseline --overwrite');
    await type('kubectl label ns shop team=tea; kubectl set env deploy web A=b');
    let kept = run.keep();
    const save = (output: string) => {
      if (output.includes('waiting')) kept = run.keep();
    };
    await run.prepared.shell.run(`${setPort(6443)}; echo waiting; sleep 5`, save, new AbortController().signal);
    const { incident } = savedIncident(kept.incident)!;
    const { edits, ends } = kept.moments!;
    const fixesWith = (known: typeof edits) => {
      const solved = {
        ...kept,
        state: { ...kept.state, solved: ['served', 'holds'] },
        moments: { edits: known, ends },
      };
      const resumed = new IncidentRun(incident, enter(run.prepared.world), nodeFiles, solved);
      return resumed.moments().map(({ repair }) => repair?.text.en);
    };
    const label = 'label enforce=restricted → enforce=baseline';
    expect(fixesWith(edits).sort()).toEqual([label, expect.stringMatching(/^server \d+ → 6443$/)]);
    expect(fixesWith(edits.filter(({ at }) => !at.includes('kube-proxy'))).sort()).toEqual(['', label]);
  },
);

test('a hint tells of damage that the learner has done, and not of what the cause would show', VARIATION, async () => {
  const { hint, type } = await play(fixedCatalogue('shop', 'store-selector'));
  await type('kubectl -n ingress-nginx scale deployment ingress-nginx-controller --replicas=0; sleep 40');
  expect(await hint()).toContain("The request does not reach the proxy at the cluster's entrance");
});

test('after a right repair, a hint says how long a ReplicaSet stays in its back-off', VARIATION, async () => {
  const { hint, type } = await play(fixedCatalogue('shop', 'dead-webhook'));
  await type('sleep 150');
  await type('kubectl delete validatingwebhookconfiguration image-scanner');
  expect(await hint()).toMatch(/The cause is gone\. You only have to wait\. deployment\/\w+ .* in about \d+ s/);
});

test('after a right repair, a hint names an address that a proxy has kept', VARIATION, async () => {
  const { hint, type } = await play(fixedCatalogue('shop', 'service-port'));
  await type('kubectl delete service api; kubectl create service clusterip api --tcp=8080; sleep 10');
  expect(await hint()).toMatch(/The cause is gone\. This is still in the way: .* has kept that/);
});

test('while only the API server is down, the hint says so and the scene marks nothing', VARIATION, async () => {
  const { hint, run } = await play(fixedCatalogue('shop', 'api-flag'));
  await run.observe();
  expect(await hint()).toContain('The API server accepts no change');
  const scene = describeScene(sceneOf(subjectOf(run.prepared.world, focusOf(run, 'en'), 'en')));
  expect(scene).toContain('Requests are answered.');
  expect(scene.join(' ')).not.toContain('Problem');
});

test('of a slow site, the hint says where the time goes, and the strip has a sign of its own', VARIATION, async () => {
  const { hint, run, type } = await play(fixedCatalogue('shop', 'cpu-throttled'));
  await type('sleep 10');
  await run.observe();
  expect(await hint()).toMatch(/The answer takes \d\.\d s, and \d\.\d s of that pass at `api`/);
  const scene = sceneOf(subjectOf(run.prepared.world, focusOf(run, 'en'), 'en'));
  expect(describeScene(scene)).toContain('Problem: some answers are slow.');
  const theme = createTheme({ hasColour: false, isAscii: false });
  const rows = drawScene(scene, { theme, width: 78, height: 10 }).map(({ text }) => text);
  expect(rows.join('\n')).toMatch(/▲▲.*slow/s);
});
