/** `learn PROJECT --run COMMAND` from the screen, with a real process that never connects. */
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { goSolution } from '../../../../src/host/cli/try/go-module.ts';
import { readStarters } from '../../../../src/host/cli/try/starter-files.ts';
import { nodeFiles } from '../../../../src/host/nodejs/files.ts';
import { outsideCommand } from '../../../../src/host/outside/outside-command.ts';
import { ownEnvironment } from '../../../host/outside/children.ts';
import { type OpenTutor, openTutor } from '../open-tutor.ts';

describe('a learner plays my-operator with a command', { timeout: 120_000 }, () => {
  const folder = mkdtempSync(join(tmpdir(), 'k8sd-command-'));
  const write = (name: string, text: string) => writeFileSync(join(folder, name), text);
  const environment = { XDG_STATE_HOME: mkdtempSync(join(tmpdir(), 'k8sd-command-state-')) };
  const patiently = { timeout: 100_000 };
  let app: OpenTutor;
  beforeAll(async () => {
    write(
      'hello.yaml',
      'apiVersion: example.com/v1\nkind: Website\nmetadata: {name: hello}\nspec: {replicas: 1, text: mine}\n',
    );
    const starter = readStarters(nodeFiles, join(import.meta.dirname, '../../../../lessons-content'))[
      '07-my-operator/go'
    ]!;
    const command = {
      ...outsideCommand({ line: 'node mine.cjs', folder, speed: 1, environment: ownEnvironment() }),
      solution: goSolution(nodeFiles, folder, starter),
    };
    app = await openTutor(1, 'en', { lessonId: 'my-operator', command }, environment);
    await app.sees('node mine.cjs runs in this cluster too');
    await app.settled();
  }, 120_000);
  afterAll(() => {
    app.close();
    expect(app.bug()).toBeUndefined();
  });

  test("the own cluster has the folder's manifests and not our script, and the folder gets no file", async () => {
    await app.run("sleep 3; kubectl get websites,deployments -o jsonpath='{.items[*].kind} {..spec.text}'");
    expect(app.tutor.shell?.terminal.lastOutput?.trim()).toBe('Website mine');
    expect(readdirSync(folder)).toEqual(['hello.yaml']);
  });

  test('a failure leads to the program and its output, and never to the script', async () => {
    write('mine.cjs', 'console.log("not yet"); require("fs").writeFileSync(require("os").homedir() + "/mine.log", "")');
    await app.run('next');
    for (const line of ['try', 'clear', 'try']) {
      await app.run(line);
      await expect.poll(() => app.tutor.project?.isTrying, patiently).toBe(false);
    }
    expect(app.screen()).toMatch(/✗ 1 [\s\S]*Fix your program in your editor/);
    expect(app.screen()).toContain('Your program has left mine.log in its home');
    expect(app.screen()).not.toMatch(/operator\.sh|have not changed/);
    await app.run('output');
    expect(app.screen()).toMatch(/Output of node mine.cjs in the trial[\s\S]*│ not yet/);
  });

  test('git is left to another terminal, and learn to the list of lessons', async () => {
    await app.run('git status');
    await app.sees('use git in another terminal');
    await app.run('learn exit-137');
    await app.sees('That command starts the tutor.');
  });

  test('the hints leave bash out, and end with the solution as a model', async () => {
    for (const line of ['clear', 'hint', 'true', 'hint', 'true', 'hint']) await app.run(line);
    await app.sees('as a model for your program');
    expect(app.tutor.state.lesson?.hints).toEqual([
      expect.stringContaining('creates both objects'),
      expect.stringContaining('garbage collector'),
    ]);
  });

  test('the solution is in Go, comes after a warning, and overwrites no file', async () => {
    const before = app.tutor.project?.files;
    for (const line of ['clear', 'solution use']) await app.run(line);
    await app.sees('all stages');
    expect(existsSync(join(folder, 'go-solution'))).toBe(false);
    await app.run('solution');
    await app.sees('func podLabels');
    for (const line of ['solution use', 'solution use']) await app.run(line);
    expect(readdirSync(folder).filter((name) => name.startsWith('go'))).toEqual(['go-solution']);
    write('go-solution/operator.go', 'mine');
    await app.run('solution use');
    await app.sees('go-solution-2/operator.go');
    expect(readFileSync(join(folder, 'go-solution/operator.go'), 'utf8')).toBe('mine');
    expect(readFileSync(join(folder, 'go-solution-2/operator.go'), 'utf8')).toContain('func podLabels');
    expect(app.tutor.project?.files).toEqual(before);
  });

  test.each([
    ['Ctrl-C', () => app.type('\x03')],
    ['quitting', () => app.tutor.keepAtExit()],
    ['leaving the project', () => app.tutor.workspaces.leave()],
  ])('%s ends the process', async (_name, end) => {
    const file = join(folder, 'pid');
    const pid = () => (existsSync(file) ? Number(readFileSync(file, 'utf8')) : 0);
    write('mine.cjs', 'setInterval(() => require("fs").writeFileSync("pid", String(process.pid)), 100)');
    await app.run('try');
    // Until the try, the copy in the learner's own cluster may have written it.
    rmSync(file, { force: true });
    const ofTrial = await vi.waitUntil(pid, patiently);
    end();
    await vi.waitFor(() => expect(() => process.kill(ofTrial, 0)).toThrow(), 20_000);
  });

  test('another project does not get the command', async () => {
    app.tutor.begin('my-scheduler');
    await app.settled();
    expect(app.tutor.cluster.scene('en')).toMatchObject({ plane: { scheduler: { name: 'scheduler.sh' } } });
    expect(app.screen()).not.toContain('not your own program');
    await app.run('python3 scheduler.py');
    await app.sees(/For that language[^$]*--starter[▌\s]+python/);
  });

  test('without the command, the project says that it tests the script now', async () => {
    const later = await openTutor(1, 'en', { lessonId: 'my-operator' }, environment);
    onTestFinished(later.close);
    await later.sees('Now try tests the bash script, not your own program.');
    expect(readFileSync(later.tutor.options.progressPath, 'utf8')).not.toContain('mine.cjs');
  });
});
