/** A project from the screen: the example of AUTHORING.md, played by a learner who makes the usual mistakes. */

import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { sessionFromJson } from '../../../../src/shell/laptop/sessions/session-text.ts';
import { tryToOpen } from '../../../../src/shell/laptop/sessions/try-session.ts';
import { allNotes } from '../../../../src/ui/pictures/slowly/notes.ts';
import { textInSight } from '../../../../src/ui/tutor/app/views/text-in-sight.ts';
import { projectOf } from '../../../../src/ui/tutor/modes/project/project-view.ts';
import { VARIATION } from '../../../support/sweep.ts';
import { type OpenTutor, openTutor } from '../open-tutor.ts';

const pack = fileURLToPath(new URL('../../../../examples/lessons', import.meta.url));
const [ctrlC, ctrlS, ctrlX] = ['\x03', '\x13', '\x18'];

describe('a learner plays my-page', { timeout: 120_000 }, () => {
  const environment = { XDG_STATE_HOME: mkdtempSync(join(tmpdir(), 'k8sd-project-')) };
  let app: OpenTutor;
  const open = async () => {
    app?.close();
    app = await openTutor(1, 'en', { lessonId: 'my-page' }, environment, {}, [pack]);
    await app.sees(/\d\/2 · help/);
    await app.settled();
  };
  const files = () => app.tutor.project?.files ?? {};
  const output = async (line: string) => {
    await app.run(line);
    return app.tutor.shell?.terminal.lastOutput;
  };
  const tried = async () => {
    await app.run('clear');
    await app.run('try');
    await expect.poll(() => app.tutor.project?.isTrying, { timeout: 100_000 }).toBe(false);
    return app.screen();
  };
  beforeAll(open, 120_000);
  afterAll(() => {
    app.close();
    expect(app.bug()).toBeUndefined();
  });

  test('the first stage has its starter, and says what to do', async () => {
    expect(app.screen()).toMatch(/Write with nano page.yaml, then type try\. +try · hint/);
    expect(await output('ls')).toBe('page.yaml\n');
    await app.run('hint');
    expect(app.screen()).toContain('Hint: kubectl create deployment');
  });

  test('a save is kept at once, and its mistake is shown on its line', async () => {
    app.type('edit page.yaml\r');
    await expect.poll(() => app.tutor.model().overlay).toBe('editor');
    app.type(`x: [\r${ctrlS}`);
    expect(files()['page.yaml']).toMatch(/^x: \[\napiVersion/);
    app.type(ctrlX);
    await app.settled();
    expect(app.screen()).toMatch(/Your files are saved, but they do not run:[\s\S]*page\.yaml:\d/);
    expect(await tried()).toMatch(/✗ 1 Two pods run[\s\S]*page\.yaml:\d[\s\S]*Fix it with nano page.yaml/);
    expect(await tried()).toContain('Your files have not changed since the last try.');
    await app.run('look');
    expect(app.screen()).toContain('The try failed before any cluster was started');
  });

  test('`solution` changes no file, however often it is typed, and `solution use` keeps a copy', async () => {
    const mine = files()['page.yaml'];
    for (const line of ['solution', 'solution']) await app.run(line);
    expect(app.screen()).toContain('+          image: nginx:1.27');
    expect(files()).toEqual({ 'page.yaml': mine });
    await app.run('solution use');
    await app.sees('Saving runs kubectl apply: deployment.apps/page created.');
    expect(files()).toEqual({ 'page.yaml': expect.stringContaining('replicas: 2') });
    expect(await output('cat page.yaml.mine-1')).toBe(mine);
  });

  test('the learner types during a try, and Ctrl-C stops it', async () => {
    app.type('try\rkube');
    expect(app.screen()).toMatch(/Trial 1 Two pods run.*Ctrl-C stops.*\n.*\$ kube/);
    app.type(ctrlC);
    expect(app.screen()).toContain('The try was stopped.');
    expect([app.tutor.project?.isTrying, app.tutor.state.step, app.quits()]).toEqual([false, 'task', 0]);
  });

  test('`look` opens the failed trial, and an edit there is kept', async () => {
    await app.run("sed -i 's/nginx:1.27/ngimx/' page.yaml; kubectl create configmap own");
    expect(await tried()).toMatch(/✗ 1 Two pods run[\s\S]*look opens the cluster/);
    await app.run('look');
    expect(await output('kubectl get pods,configmaps -o name')).toMatch(/^(?![\s\S]*own)pod\/page-/);
    expect(app.screen()).toContain('You are in the cluster of the trial. exit returns to yours.');
    expect(app.tutor.cluster.slowly?.find({ language: () => 'en' })?.change.line).toContain('kubectl apply');
    await app.run("sed -i 's/ngimx/nginx:1.27/' page.yaml");
    await app.run('exit');
    await app.sees(/back in your own cluster[\s\S]*deployment.apps\/page configured/);
    expect(await output('kubectl get configmap own -o name')).toBe('configmap/own\n');
  });

  test('`share` names the files on the screen, and `copy` takes only its text', async () => {
    await app.run('share');
    expect(app.screen()).toContain('contains these files of yours: page.yaml');
    expect(textInSight(app.tutor.model(), () => [])).toMatch(/^k8sd6\.\S+\n$/);
  });

  test('`undo` brings back a file that was removed', async () => {
    const before = files();
    await app.run('rm page.yaml');
    expect(files()).toEqual({});
    await app.run('undo');
    await app.sees('Brought back: page.yaml.');
    expect(files()).toEqual(before);
  });

  test.each([['rewind 5s'], ['restart', 'restart']])('%s leaves the files as they are', async (...lines) => {
    await app.run(`sleep 5; echo '${lines[0]}' >> notes.txt; rm -f page.yaml.mine-1`);
    const before = files();
    for (const line of lines) await app.run(line);
    expect(await output('ls; tail -1 notes.txt')).toBe(`notes.txt\npage.yaml\n${lines[0]}\n`.replace('\n', '  '));
    expect(files()).toEqual(before);
  });

  test('the learner comes back to the first stage that is not passed, with their files running', async () => {
    expect(await tried()).toMatch(/✓ 1 Two pods run[\s\S]*✓ Stage passed +Enter ▸ next step/);
    const before = files();
    await open();
    expect(app.screen()).toMatch(/stage 2: A visitor is served[\s\S]*Write with nano service.yaml/);
    expect(files()).toEqual(before);
    expect(await output('kubectl get deployments -o name')).toBe('deployment.apps/page\n');
  });

  test('the new trial runs first, and the last stage finishes the project', async () => {
    await app.run('kubectl expose -f page.yaml --port=80 --dry-run=client -o yaml > mine.yaml');
    expect(await tried()).toMatch(/✓ Project complete[\s\S]*✓ 2 A visitor is served\n.*✓ 1 Two pods run/);
    const standing = () => app.tutor.options.lessons.list('en').find(({ id }) => id === 'my-page')?.standing;
    await expect.poll(standing).toBe('solved');
  });
});

describe('a learner plays my-scheduler', VARIATION, () => {
  let app: OpenTutor;
  const endOfTry = () => expect.poll(() => app.tutor.project?.isTrying, { timeout: 100_000 }).toBe(false);
  const story = () =>
    allNotes(app.tutor.cluster.slowly?.find({ language: () => 'en' }), 'en')
      .join('\n')
      .replaceAll('\\', '');
  beforeAll(async () => {
    app = await openTutor(1, 'en', { lessonId: 'my-scheduler' });
    await app.sees(/1\/9 · help/);
    await app.settled();
  }, 120_000);
  afterAll(() => {
    app.close();
    expect(app.bug()).toBeUndefined();
  });

  test("the starter runs in the scheduler's place, and `output` counts a repeated line", async () => {
    await app.run('sleep 4; clear');
    expect(app.screen()).toContain('( scheduler.sh ○ 1 pod ) ( controllers )');
    expect(app.screen()).not.toMatch(/not running|✗/);
    await app.run('output');
    expect(app.screen()).toMatch(/· started\n.*│ web has no node \(×\d+\)/);
  });

  test('an endless loop is stopped with one sentence, and saving starts the program again', async () => {
    await app.run("next; echo 'while true; do echo; done' > scheduler.sh; clear");
    await app.run('sleep 1');
    await app.sees(/scheduler\.sh was stopped, because/);
    await app.sees(/\( ✗ scheduler\.sh[\s\S]*✗ stopped/);
    await app.run('solution use');
    await app.sees('scheduler.sh was started again in your cluster.');
  });

  test('`slowly` names the program, and `undo` takes back what the learner did', async () => {
    await app.run('sleep 3');
    expect(story()).toContain('scheduler.sh binds pod web to node-1.');
    for (const line of ['kubectl run shop --image=nginx', 'sleep 3']) await app.run(line);
    expect(story()).toMatch(/You ask the API server to create pod shop[\s\S]*scheduler\.sh binds pod shop/);
    await app.run('undo');
    expect(app.screen()).toContain('Undone: kubectl run shop');
    const saved = app.tutor.cluster.save?.() ?? '';
    expect(saved).toContain('"program":"scheduler.sh"');
    expect(await tryToOpen(sessionFromJson(saved))).toMatchObject({ ok: true });
  });

  test('the picture shows the trial while it runs and after its pass, and `look` opens it', async () => {
    await app.run('try');
    await app.sees(/Live: the cluster of trial 1[\s\S]*cpu [█░]+ [\d.]+ of 4[\s\S]*\( scheduler\.sh /);
    await endOfTry();
    // At 80×24, the report needs the picture's rows.
    expect(app.screen()).toMatch(/\d+ requests[\s\S]*Stage passed.*Esc ▸ show the picture/);
    app.press('esc');
    expect(app.screen()).toMatch(/✓ The cluster of trial 1.* look opens it[\s\S]*Stage passed/);
    await app.run('look');
    expect(app.screen()).toMatch(/paused just after it[\s▌]+passed/);
    await app.run('output');
    expect(app.screen()).toContain('Output of scheduler.sh in the trial');
    await app.run('exit');
    expect(projectOf(app.tutor.state.lesson)?.drawnTrial).toBeUndefined();
  });

  test('a stage tells its story, Enter tries it, and the explanation follows the verdict', async () => {
    app.press('enter');
    await app.sees('Press Enter to try');
    expect(app.screen()).not.toContain('filters');
    app.press('enter');
    await app.sees(/✗ 2 Not every node will do[\s\S]*You bound[\s\S]*Fix it with nano scheduler\.sh/);
    expect(app.screen()).toContain('filters');
    await endOfTry();
    await app.run('look');
    expect(story()).toMatch(/scheduler\.sh binds pod \S+ to node-1/);
    await app.run('output');
    expect(app.screen()).toMatch(/│ (?!web)\S+ -> node-1/);
  });
});
