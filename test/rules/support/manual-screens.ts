/**
 * Plays the tutor up to each screen that the manual shows. The tutor's clock is stopped, so time passes only by commands and by
 * `wait`, and a screen is the same on every machine and on every day.
 */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, vi } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { composeExam } from '../../../src/lessons/exam/composition.ts';
import { openExamLibrary } from '../../../src/lessons/exam/library.ts';
import { lessonAssets } from '../../../src/lessons/format/load/build-output.ts';
import { SKILLS_ASSET } from '../../../src/lessons/skills/load-skills.ts';
import { readSkills } from '../../../src/lessons/skills/read-skills.ts';
import type { Files } from '../../../src/platform/files.ts';
import type { Language } from '../../../src/sim/lib/language.ts';
import { passBudgetMs, passEveryMs } from '../../../src/ui/tutor/app/main-loop.ts';
import type { TutorOpening } from '../../../src/ui/tutor/app/set-up.ts';
import { nameOf } from '../../../src/ui/tutor/core/tutor-words.ts';
import { practiceOf } from '../../../src/ui/tutor/modes/practice/ids.ts';
import { lessons } from '../../lessons/all-lessons.ts';
import { filesWith, fixedCatalogue } from '../../lessons/incidents/fixed-catalogue.ts';
import { fakeTimers } from '../../support/fake-timers.ts';
import { openTutor } from '../../ui/ink/open-tutor.ts';
import { checkGoals } from '../../ui/tutor/modes/lesson/watchers/check-goals.ts';
import { activityOf } from '../../ui/tutor/modes/talk/talk-activity.ts';

/** The rows of each screen, by the name of its marker in the page. */
type Screens = Readonly<Record<string, readonly string[]>>;

/** By the page's name in `docs`. */
export const MANUAL_SCREENS: Readonly<Record<string, (language: Language) => Promise<Screens>>> = {
  async 'FIRST-SESSION'(language) {
    const home = (await open(language, {})).rows();
    const { enter, rows, sees, wait } = await open(language, { lessonId: 'first-look' });
    const look = rows();
    await enter('', '');
    const output = rows();
    await enter('');
    const question = rows();
    await enter('2');
    const answer = rows();
    await enter('');
    const goal = rows();
    await enter('', '');
    await wait(12);
    await sees(/✓ (Solved|Resuelto)/);
    const repaired = rows();
    return {
      entries: excerpt(home, /^ ▸ /, 6),
      look: excerpt(look, /./),
      output: excerpt(output, /^ \$ /, 3),
      question: excerpt(question, /^ (Why|¿Por qué) /, 4),
      answer: excerpt(answer, /^ ▌ ✓/, 1),
      goal: excerpt(goal, /^ ○/, 2),
      repaired: excerpt(repaired, /^ visitor /),
    };
  },

  async COURSE(language) {
    const { enter, rows, wait } = await open(language, { lessonId: 'scheduler' });
    await enter('kubectl scale deployment batch --replicas=1');
    await wait(5);
    for (let hop = 2; hop <= 3; hop++) {
      await enter('');
      await wait(5);
    }
    return { screen: rows() };
  },

  async PRACTICE(language) {
    const skills = readSkills(nodeFiles, lessons, []).map((skill) => ({
      ...skill,
      exercises: skill.exercises.filter(({ id }) => id === 'exercise-services-expose'),
    }));
    const assets = new Map(Object.entries({ ...lessonAssets(lessons), [SKILLS_ASSET]: JSON.stringify(skills) }));
    const files = { asset: (name: string) => assets.get(name) };
    const { enter, rows, screen, wait } = await open(language, { lessonId: practiceOf('services') }, files);
    const [, name, target, port] = /Deployment (\w+)\D+(\d+)\D+(\d+)/.exec(screen()) ?? [];
    await enter(`kubectl expose deployment ${name} --port=${port} --target-port=${target}`);
    await wait(12);
    return { screen: rows() };
  },

  async EXAM(language) {
    const { templates } = openExamLibrary(nodeFiles, { heads: [], lessonOf: () => undefined });
    const firstTask = (seed: number) => composeExam(templates, 'CKA', 4, seed)[0]?.task;
    let seed = 0;
    while (firstTask(seed)?.id !== 'exam-repair-service') seed++;
    const { enter, rows, sees } = await open(language, { exam: { certificate: 'CKA', tasks: 4, seed } });
    await enter('');
    await sees(/ · Cl[uú]ster 1 /);
    const namespace = firstTask(seed)?.namespace;
    await enter(`kubectl -n ${namespace} get pods`, `kubectl -n ${namespace} get endpointslices`);
    return { screen: rows() };
  },

  async 'ON-CALL'(language) {
    const files = filesWith(fixedCatalogue('tickets', 'target-port'));
    const { rows } = await open(language, { lessonId: 'incident-4711-1' }, files);
    return { screen: rows() };
  },

  async PROJECTS(language) {
    const { enter, rows, tutor } = await open(language, { lessonId: 'my-scheduler' });
    await enter('', nameOf('try', language));
    await expect.poll(() => tutor.project?.isTrying, { timeout: 120_000 }).toBe(false);
    return { screen: rows() };
  },

  async SANDBOX(language) {
    const { enter, rows, wait } = await openSandbox(language);
    await enter('fault inject power node-2');
    await wait(5);
    return { screen: rows() };
  },

  async TALKS(language) {
    const lessonId = 'descomponiendo';
    const { press, rows, sees, tutor } = await open(language, { lessonId, talk: { lessons: [lessonId] } });
    const activity = () => {
      tutor.refresh();
      return activityOf(tutor);
    };
    const rests = () => expect.poll(activity, { timeout: 120_000 }).toBe('resting');
    await rests();
    press(' ');
    await sees('Service web');
    await rests();
    return { screen: rows() };
  },

  async 'OWN-TOOLS'(language) {
    const { enter, rows, sees, tutor } = await openSandbox(language);
    // The tutor leaves the server open until the program ends.
    const { attach } = tutor.cluster;
    const attachAndClose: typeof attach = async (directory, isShown) => {
      const attached = await attach?.(directory, isShown);
      if (typeof attached === 'object') onTestFinished(() => attached.close());
      return attached;
    };
    Object.assign(tutor.cluster, { attach: attachAndClose });
    await enter('clear', nameOf('attach', language));
    await sees('KUBECONFIG');
    return { screen: rows() };
  },
};

async function open(language: Language, opening: TutorOpening, files: Partial<Files> = {}) {
  // The day chooses an exercise's names. And the tutor measures its own work, and rests after it.
  fakeTimers({ toFake: ['Date', 'performance'], now: new Date(2026, 5, 1, 12) });
  // The tutor writes a path below the home folder with `~`.
  const home = mkdtempSync(join(tmpdir(), 'k8sd-manual-'));
  vi.stubEnv('HOME', home);
  onTestFinished(() => void vi.unstubAllEnvs());
  const played = await openTutor(1, language, opening, { XDG_STATE_HOME: join(home, '.local/state') }, files);
  played.close();
  onTestFinished(played.close);
  await played.settled();
  const { tutor } = played;
  const check = async () => {
    await checkGoals(tutor.run);
    tutor.refresh();
  };
  await check();
  return {
    ...played,
    rows: () => played.screen().replace(/ +$/gm, '').split('\n'),
    async enter(...lines: readonly string[]) {
      for (const line of lines) {
        await played.run(line);
        await check();
      }
    },
    async wait(seconds: number) {
      for (let passedMs = 0; passedMs < seconds * 1_000; passedMs += passEveryMs) {
        tutor.cluster.pass(passEveryMs, passBudgetMs);
        if (passedMs % 1_000 === 0) await check();
      }
    },
  };
}

/** Chooses the last entry of the first screen. */
async function openSandbox(language: Language) {
  const played = await open(language, {});
  played.press('end', 'enter');
  await played.sees('( Service web )');
  await played.settled();
  return played;
}

/** @returns the rows that are not empty, from the first that matches */
function excerpt(rows: readonly string[], first: RegExp, count = rows.length): string[] {
  const filled = rows.filter((row) => row !== '');
  const start = filled.findIndex((row) => first.test(row));
  if (start < 0) throw new Error(`no row matches ${first}:\n${rows.join('\n')}`);
  return filled.slice(start, start + count);
}
