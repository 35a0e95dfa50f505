/** What must hold for the scene of every lesson. */

import { expect } from 'vitest';
import type { Lesson } from '../../../../src/lessons/format/lesson/lesson.ts';
import { isHypothesis } from '../../../../src/lessons/run/verdicts.ts';
import { LANGUAGES } from '../../../../src/sim/lib/language.ts';
import { drawScene, drawSceneRow, sceneSize } from '../../../../src/ui/ink/scene/draw-scene.ts';
import { createTheme } from '../../../../src/ui/ink/theme.ts';
import { placesOf, type Scene } from '../../../../src/ui/pictures/scene/scene.ts';
import type { ClusterProvider } from '../../../../src/ui/tutor/live-cluster/cluster-provider.ts';
import type { LessonView } from '../../../../src/ui/tutor/modes/lesson/view/step-view.ts';
import { cells } from '../../../../src/ui/words/line.ts';

const theme = createTheme({ hasColour: true, isAscii: false });
const [red, yellow] = ['\x1b[31m', '\x1b[33m'];

const dashed = '┆';

const linesOf = (scene: Scene) => drawScene(scene, theme).map(({ text }) => text);

/** The strip of requests tells the past, so it may keep its failures. */
function presentOf(scene: Scene): string {
  if (scene.kind !== 'path') return linesOf(scene).join('\n');
  const paths = scene.paths.map((path) => ({ ...path, visitor: path.visitor && { ...path.visitor, visits: [] } }));
  return linesOf({ ...scene, paths }).join('\n');
}

/** In both languages, the scene has one of its sizes and cuts no word. Only a name may show a gap. */
export function expectSceneFits(cluster: ClusterProvider): void {
  for (const language of LANGUAGES) {
    const scene = cluster.scene(language);
    const lines = linesOf(scene);
    const drawn = lines.join('\n');
    expect([0, 1, sceneSize.height], drawn).toContain(lines.length);
    for (const line of [...lines, drawSceneRow(scene, sceneSize.width, theme)?.text ?? ''])
      expect(cells(line), drawn).toBeLessThanOrEqual(sceneSize.width);
    // The last row of a close-up may quote a server's message, which has any length and is cut between words.
    const own = scene?.kind === 'closeUp' ? drawn.replace(/(╰.*) …/, '$1') : drawn;
    expect(own).not.toMatch(/[a-zá-ú ]…(?![-\w])|undefined|NaN/);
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
  const drawn = presentOf(scene);
  if (scene.kind !== 'empty' && !beginWell.includes(lesson.id))
    expect(
      [red, yellow, dashed].some((mark) => drawn.includes(mark)),
      drawn,
    ).toBe(true);
  // A close-up has ticks of its own, such as for a node that passes the filters.
  if (scene.kind === 'closeUp') expect(scene.notes.map(({ moment }) => moment)).not.toContain('mended');
  else expect(drawn).not.toContain('✓');
  for (const { id, isMissing } of placesOf(scene))
    if (id !== undefined && !isMissing) expect(cluster.inspect(id), id).toBeDefined();
}

export function expectSceneShowsRepair(cluster: ClusterProvider): void {
  for (const language of LANGUAGES) {
    const scene = cluster.scene(language);
    expect(presentOf(scene)).toContain('✓');
    // A close-up has ticks of its own.
    if (scene.kind === 'closeUp') expect(scene.notes.map(({ moment }) => moment)).toContain('mended');
    // In a healthy cluster too, the scheduler's filter rejects nodes, and the API server and etcd list what they refused earlier.
    const closeUp = scene.kind === 'closeUp' ? scene.closeUp : undefined;
    const hasRefusals =
      closeUp?.of === 'scheduler' ||
      closeUp?.of === 'apiServer' ||
      (closeUp?.of === 'etcd' && closeUp.topic === 'revisions');
    expect(presentOf(cluster.scene(language, hasRefusals))).not.toContain(red);
  }
}

/** The drawing without what `kubectl get` prints: the symptom notes, and the column READY. */
function beyondSymptom(scene: Scene): string {
  const notes = scene.notes.filter(({ moment }) => moment !== 'symptom');
  return presentOf({ ...scene, notes }).replace(/ \d+\/\d+/g, '');
}

/** While the learner is asked for a suspect, neither scene has a cause, the wire at which requests end, or evidence beyond the symptom. */
export function expectSceneHidesAnswer(lesson: Lesson, view: LessonView, cluster: ClusterProvider): void {
  const ask = lesson.steps[view.stepIndex]?.ask;
  if (!ask || !isHypothesis(ask) || view.question?.chosen !== undefined || view.isSolved) return;
  for (const scene of [cluster.scene('en'), cluster.scene('en', true)]) {
    expect(scene.notes.filter(({ moment }) => moment === 'cause')).toEqual([]);
    for (const evidence of ask.evidence) expect(beyondSymptom(scene)).not.toContain(evidence);
    const tiers = scene.kind === 'path' ? scene.paths.flatMap((path) => path.tiers) : [];
    expect(tiers.filter(({ wire }) => wire === 'broken')).toEqual([]);
  }
}
