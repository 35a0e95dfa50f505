/** The talk `descomponiendo`: what its texts claim about the website, its short version, and the text that it shares with `explain`. */
import { describe, expect, test } from 'vitest';
import { nodeFiles } from '../../src/host/nodejs/files.ts';
import { demonstrate, demonstrationOf } from '../../src/lessons/demonstration.ts';
import { LANGUAGES, type Lesson } from '../../src/lessons/lesson.ts';
import { loadLibrary } from '../../src/lessons/library.ts';
import { withIncludedText } from '../../src/lessons/schema/included-text.ts';
import { prepare } from '../../src/lessons/start/prepare.ts';
import { shortVersionOf, versionsFor, withShortVersions } from '../../src/lessons/texts/short-version.ts';
import { ACCOUNT_PARTS, accountsIn, COMPONENTS } from '../../src/shell/laptop/accounts/accounts.ts';
import { chartOf } from '../../src/ui/tutor/charts/chart-of.ts';
import { requestsOf } from '../../src/ui/tutor/pictures/subjects/requests.ts';
import { beatsOf } from '../../src/ui/tutor/present/beats.ts';

const { lessons } = loadLibrary(nodeFiles);
const lessonOf = withShortVersions((id) => lessons.find((lesson) => lesson.id === id));
const talk = lessonOf('descomponiendo')!;

/** @returns for each step, the requests that were answered and that failed during it, and the paths in its statechart */
async function give(lesson: Lesson, secondsPerStep: number) {
  const prepared = await prepare(lesson);
  const { world } = prepared;
  const counts = () => (requestsOf(world, 'visitor').caption.match(/(?<=[✓✗] )\d+/g) ?? []).map(Number);
  const steps = [];
  for (const [index, lines] of demonstrationOf(lesson, 'en').entries()) {
    const { id = '', picture = [] } = lesson.steps[index] ?? {};
    const [answeredBefore = 0, failedBefore = 0] = counts();
    for (const line of lines) await demonstrate(prepared, line, () => {});
    const chart = picture[0]?.startsWith('chart/')
      ? chartOf(world, picture[0].slice('chart/'.length), 'en', '')
      : undefined;
    world.advance(secondsPerStep * 1_000_000);
    const [answered = 0, failed = 0] = counts();
    const paths = chart?.tokens.map(({ path }) => path.join(' '));
    steps.push({ id, answered: answered - answeredBefore, failed: failed - failedBefore, paths });
  }
  return steps;
}

describe('the talk', () => {
  test('at the pace of a speaker, the website answers at every step, and requests fail only without kube-proxy', async () => {
    const steps = await give(talk, 30);
    expect(steps.filter(({ answered }) => answered === 0)).toEqual([]);
    const failing = steps.filter(({ failed }) => failed > 0).map(({ id }) => id);
    expect(failing.filter((id) => id !== 'proxy-back')).toEqual(['proxy-out']);
    const pathsAt = (step: string) => steps.find(({ id }) => id === step)?.paths?.join('\n');
    expect(pathsAt('etcd-chart')).toMatch(/preCandidate candidate leader$/m);
    expect(pathsAt('api-chart')).toMatch(/^starting waitingForEtcd bootstrapping ready$/m);
    expect(pathsAt('scheduler-chart')).toMatch(/idle filtering scoring binding idle$/m);
    expect(pathsAt('manager-chart')).toMatch(/standby syncing running$/m);
  }, 300_000);

  test.each(LANGUAGES)(
    'in %s, it has all that explain says about each component, and notes for every step',
    (language) => {
      const { notes, steps } = talk.texts[language];
      const text = Object.values(steps).join('\n');
      for (const component of COMPONENTS)
        for (const part of ACCOUNT_PARTS) expect(text).toContain(accountsIn[language][component][part]);
      expect(Object.keys(notes)).toEqual(talk.steps.map(({ id }) => id));
    },
  );

  test('the answer to a prediction follows the commands that show it', () => {
    const beats = beatsOf(talk, 'en').map((beat) => `${talk.steps[beat.step]?.id} ${beat.kind}`);
    const from = beats.indexOf('etcd-predict text');
    expect(beats.slice(from + 1, from + 5)).toEqual(
      ['text', 'command', 'command', 'verdict'].map((kind) => `etcd-out ${kind}`),
    );
  });
});

test('a short version has the goals and hints of its own steps, and is chosen by the nearer length', () => {
  const short = lessonOf('descomponiendo-short');
  expect(Object.keys(short?.goals ?? {})).toEqual(short?.steps.flatMap(({ goals }) => goals));
  expect(short?.hints.flatMap(({ goals }) => goals)).toEqual(Object.keys(short?.goals ?? {}));
  const chosen = [5, 10, 20, 30, 60].map((minutes) => versionsFor([talk], minutes)[0]?.minutes);
  expect(chosen).toEqual([10, 10, 10, 40, 40]);
  expect(shortVersionOf(lessonOf('first-look')!)).toBeUndefined();
  expect(lessonOf('first-look-short')).toBeUndefined();
});

test('a text that includes an account that does not exist is refused', () => {
  const complaints: string[] = [];
  withIncludedText('{{explain kubelt does}}\n{{explain kubelet all}}', 'en', (message) => complaints.push(message));
  expect(complaints).toHaveLength(2);
  expect(complaints[0]).toContain('needs one of etcd, kubelet');
});

test("no step names a key of the learner's screen, because slides and exports show the same text", () => {
  const naming = lessons.flatMap(({ id, texts }) =>
    LANGUAGES.filter((language) =>
      /\b(Esc|F\d{1,2}|Alt-\w|PgUp|PgDn)(?!\p{L})/u.test(Object.values(texts[language].steps).join(' ')),
    ).map((language) => `${id} ${language}`),
  );
  expect(naming).toEqual([]);
});
