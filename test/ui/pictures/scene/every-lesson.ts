/** What must hold for the scene of every lesson. */

import { expect } from 'vitest';
import type { Lesson } from '../../../../src/lessons/format/lesson/lesson.ts';
import { followedCommandsAt } from '../../../../src/lessons/run/script/demonstration.ts';
import { isHypothesis } from '../../../../src/lessons/run/verdicts.ts';
import { LANGUAGES } from '../../../../src/sim/lib/language.ts';
import { drawScene } from '../../../../src/ui/ink/scene/draw-scene.ts';
import { createTheme } from '../../../../src/ui/ink/theme.ts';
import { isTrouble, type Thing } from '../../../../src/ui/pictures/facts/thing.ts';
import { thingsOf } from '../../../../src/ui/pictures/scene/cluster-scene.ts';
import { isOfCluster, type Scene } from '../../../../src/ui/pictures/scene/scene.ts';
import type { ClusterProvider } from '../../../../src/ui/tutor/live-cluster/cluster-provider.ts';
import type { LessonView } from '../../../../src/ui/tutor/modes/lesson/view/step-view.ts';
import { cells } from '../../../../src/ui/words/line.ts';

const theme = createTheme({ hasColour: true, isAscii: false });
const [red, yellow] = ['\x1b[31m', '\x1b[33m'];

/** The room of a scene and of a close-up at 80×24, and that of a large window. */
const rooms = [
  { width: 78, height: 7 },
  { width: 78, height: 8 },
  { width: 118, height: 18 },
] as const;

const linesOf = (scene: Scene, room: (typeof rooms)[number] = rooms[0]) =>
  drawScene(scene, { ...room, theme }).map(({ text }) => text);

const drawnThingsOf = (scene: Scene): Thing[] => (isOfCluster(scene) ? thingsOf(scene) : []);

/** In both languages, the scene fits each room and draws nothing twice. */
export function expectSceneFits(cluster: ClusterProvider): void {
  for (const language of LANGUAGES) {
    const scene = cluster.scene(language);
    const keys = drawnThingsOf(scene).map(({ key }) => key);
    expect(keys).toEqual([...new Set(keys)]);
    for (const room of isOfCluster(scene) ? rooms : rooms.slice(0, 2)) {
      const lines = linesOf(scene, room);
      const drawn = lines.join('\n');
      expect(lines.length, drawn).toBeLessThanOrEqual(room.height);
      if (isOfCluster(scene)) expect(lines.length).toBeGreaterThan(0);
      for (const line of lines) expect(cells(line), drawn).toBeLessThanOrEqual(room.width);
      expect(drawn).not.toMatch(/undefined|NaN/);
      // The last row of a close-up may quote a server's message, which has any length and is cut between words.
      // A pod's name may be shortened, also at the end of its block.
      if (!isOfCluster(scene)) expect(drawn.replace(/(╰.*) …/, '$1')).not.toMatch(/[a-zá-ú ]…(?![-\w\]])/);
    }
  }
}

/** At the start of these repairs `kubectl get` shows nothing wrong, and the scene draws only what is. */
const beginWell = [
  // The learner's first command brings the symptom.
  'drain-hangs',
  'etcd-farewell',
  'etcd-lost-pages',
  'expired-certificates',
  'first-rollout',
  'kind-not-found',
  'local-only',
  'unknown-spec-field',
  'upgrade-day',
  // The symptom comes and goes, or takes time.
  'healthy-and-killed',
  'impatient-probe',
  'one-node-full',
  'sometimes-401',
  // Healthy pods do the wrong thing.
  'pod-from-nowhere',
  'three-readers',
  'two-hours-late',
];

/** A repair that has a scene begins with a mark that is not green, and each thing in it can be opened. */
export function expectSceneShowsSymptom(lesson: Lesson, cluster: ClusterProvider): void {
  const scene = cluster.scene('en');
  const drawn = linesOf(scene).join('\n');
  const things = drawnThingsOf(scene);
  const isMarked = [red, yellow].some((mark) => drawn.includes(mark));
  const hasSymptom = [...things, ...scene.notes].some(isTrouble) || things.some(({ isMissing }) => isMissing);
  if (scene.kind !== 'empty' && !beginWell.includes(lesson.id)) expect(isMarked || hasSymptom, drawn).toBe(true);
  expect(scene.notes.map(({ moment }) => moment)).not.toContain('mended');
  for (const { id, isMissing } of things)
    if (id !== undefined && !isMissing) expect(cluster.inspect(id), id).toBeDefined();
}

export function expectSceneShowsRepair(cluster: ClusterProvider, isEnding = false): void {
  for (const language of LANGUAGES) {
    const own = cluster.scene(language);
    // The ending shows the finished picture, without the note of the repair.
    expect(own.notes.some(({ moment }) => moment === 'mended')).toBe(!isEnding);
    if (!isEnding) expect(linesOf(own).join('\n')).toContain('✓');
    // In a healthy cluster too, the scheduler's filter rejects nodes, and the API server and etcd list what they refused earlier.
    const closeUp = own.kind === 'closeUp' ? own.closeUp : undefined;
    const hasRefusals =
      closeUp?.of === 'scheduler' ||
      closeUp?.of === 'apiServer' ||
      (closeUp?.of === 'etcd' && closeUp.topic === 'revisions');
    const scene = cluster.scene(language, hasRefusals);
    // The strip of requests tells the past, so it may keep its failures.
    if (!isOfCluster(scene)) expect(linesOf(scene).join('\n')).not.toContain(red);
    else expect([...thingsOf(scene), ...scene.links].filter(({ health }) => health === 'broken')).toEqual([]);
  }
}

/** While the learner is asked for a suspect, neither arrangement has a cause or a broken link. Until a command shows them, it has no known wire to a pod, and no evidence beyond the symptom. */
export function expectSceneHidesAnswer(lesson: Lesson, view: LessonView, cluster: ClusterProvider): void {
  const ask = lesson.steps[view.stepIndex]?.ask;
  if (!ask || !isHypothesis(ask) || view.question?.chosen !== undefined || view.isSolved) return;
  const typed = lesson.steps.slice(0, view.stepIndex + 1).flatMap((_, index) => followedCommandsAt(lesson, index));
  const hasLooked = typed.some((line) => /\b(curl|describe|exec|endpoint\w*|yaml|json\w*|wide|labels)\b/.test(line));
  for (const scene of [cluster.scene('en'), cluster.scene('en', true)]) {
    expect(scene.notes.filter(({ moment }) => moment === 'cause')).toEqual([]);
    const links = isOfCluster(scene) ? scene.links : [];
    const wires = links.filter(({ from, kind }) => kind === 'traffic' && from.startsWith('service/'));
    expect(wires.filter(({ health }) => health !== 'unknown' && health !== 'unrevealed')).toEqual([]);
    if (!hasLooked) expect(wires.filter(({ health }) => health !== 'unknown')).toEqual([]);
    for (const evidence of ask.evidence) expect(beyondSymptom(scene, hasLooked)).not.toContain(evidence);
    expect(links.filter(({ health, kind }) => kind === 'traffic' && health === 'broken')).toEqual([]);
  }
}

/** The words of a scene without what `kubectl get` prints: the names, the states and the notes on symptoms. */
function beyondSymptom(scene: Scene, hasLooked: boolean): string {
  // Where the lesson has had the learner look at a thing, a detail of the subject has taken the place of its `?`.
  const shown = hasLooked && isOfCluster(scene) ? scene.askedDetails : [];
  const details = drawnThingsOf(scene).flatMap((thing) =>
    thing.details.filter(({ isUnknown, kind }) => !isUnknown && !shown.includes(kind)),
  );
  return [
    ...scene.notes.flatMap(({ moment, text }) => (moment === 'symptom' ? [] : text)),
    ...details.flatMap(({ name, value, word = '' }) => [`${name}=${value}`, `${name}: ${value}`, word]),
  ].join('\n');
}
