import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { WrittenLesson } from '../../../src/lessons/format/lesson/lesson.ts';
import { recheckProblem, runRecheck, sentenceToKeep } from '../../../src/lessons/run/recheck.ts';
import { prepare } from '../../../src/lessons/start/prepare.ts';
import { commandsIn } from '../../../src/lessons/texts/commands-in.ts';
import { LANGUAGES } from '../../../src/sim/lib/language.ts';
import { sweep } from '../../support/sweep.ts';
import { lessons } from '../all-lessons.ts';

const SECOND = 1_000_000;
const MAX_SUBJECT_LENGTH = { en: 40, es: 44 };
const firstLook = lessons.find(({ id }) => id === 'first-look')!;
const wordsIn = (text: string) => text.split(/\s+/).filter((word) => /[\p{L}\d]/u.test(word)).length;
const idsOf = (isWrong: (lesson: WrittenLesson) => boolean) => lessons.filter(isWrong).map(({ id }) => id);
/** A project has no repair whose success could be shown. */
const idsWithoutProjects = (isWrong: (lesson: WrittenLesson) => boolean) =>
  idsOf((lesson) => !lesson.project && isWrong(lesson));

describe.each(LANGUAGES)('the built-in lessons in %s', (language) => {
  const markdownIn = (folder: string) => readFileSync(`${folder}/${language}.md`, 'utf8');

  it('each have their own subject of one short line', () => {
    expect(idsOf(({ folder }) => !/^## subject\n.+\n\n## /m.test(markdownIn(folder)))).toEqual([]);
    expect(idsOf(({ texts }) => texts[language].subject.length > MAX_SUBJECT_LENGTH[language])).toEqual([]);
    expect(new Set(lessons.map(({ texts }) => texts[language].subject)).size).toBe(lessons.length);
  });

  it('each have one sentence to keep, of at most 25 words', () => {
    expect(idsWithoutProjects(({ texts }) => !/^(?!.*\. ).+\.$/.test(sentenceToKeep(texts[language])))).toEqual([]);
    expect(idsOf(({ texts }) => wordsIn(sentenceToKeep(texts[language])) > 25)).toEqual([]);
  });

  it('name no function key, Esc or Alt', () => {
    const folders = lessons.map(({ folder }) => folder);
    expect(folders.filter((folder) => /(?<!\p{L})(F\d\d?|Esc|Alt)(?![\p{L}\d])/u.test(markdownIn(folder)))).toEqual([]);
  });
});

it('each built-in lesson shows one command on success, the same in both languages', () => {
  // The two versions of the talk end with different repairs.
  expect(idsWithoutProjects(({ texts }) => commandsIn(texts.en.success).length !== 1)).toEqual(['descomponiendo']);
  expect(idsOf(({ texts }) => commandsIn(texts.en.success).join() !== commandsIn(texts.es.success).join())).toEqual([]);
});

describe('the command shown on success', { timeout: 60_000 }, () => {
  async function repairedFirstLook() {
    const { world, shell } = await prepare(firstLook);
    const broken = world.fork();
    await shell.runScript('kubectl scale deployment web --replicas=3');
    world.advance(30 * SECOND);
    return { broken, world, shell };
  }

  /** @param command  undefined for a lesson without `## success` */
  function showing(command: string | undefined): WrittenLesson {
    const success = command === undefined ? '' : `Keep this.\n\n\`\`\`sh\n$ ${command}\n\`\`\``;
    const { en, es } = firstLook.texts;
    return { ...firstLook, texts: { en: { ...en, success }, es: { ...es, success } } };
  }

  it.each([
    ['its own command', firstLook],
    ["the first step's command if it has no success section", showing(undefined)],
  ])('is, for a solved lesson, %s', async (_, lesson) => {
    const { world } = await repairedFirstLook();
    expect(await runRecheck(lesson, world, 'es')).toEqual({
      command: 'kubectl get deployment web',
      output: expect.stringMatching(/^NAME .*\nweb +3\/3 .*$/),
    });
  });

  it("changes neither the learner's cluster, nor its clock, nor its inputs", async () => {
    const { world, shell } = await repairedFirstLook();
    const before = [world.now, world.inputs.length];
    expect((await runRecheck(showing('kubectl delete deployment web'), world, 'en'))?.output).toContain('deleted');
    expect([world.now, world.inputs.length]).toEqual(before);
    expect((await shell.runScript('kubectl get deployment web')).stdout).toContain('3/3');
  });

  const USELESS = [
    'kubectl get deployment other',
    'kubectl get pods --watch',
    'while true; do :; done',
    'true',
    'echo "',
  ];

  it.each(sweep(USELESS, (_, index) => index === 1))(
    'is left out if it fails, never ends or prints nothing: %s',
    async (command) => {
      const { world } = await repairedFirstLook();
      expect(await runRecheck(showing(command), world, 'en')).toBeUndefined();
    },
  );

  it('must work after the repair and print something else than before', async () => {
    const { broken, world } = await repairedFirstLook();
    const problemOf = (command: string | undefined) => recheckProblem(showing(command), broken, world);
    expect(await problemOf('kubectl get deployment web')).toBeUndefined();
    expect(await problemOf(undefined)).toBeUndefined();
    expect(await problemOf('kubectl get deployment other')).toContain('fails after the repair');
    expect(await problemOf('kubectl get nodes -o name')).toContain('prints the same');
  });
});
