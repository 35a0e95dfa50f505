/** A small real cluster, and its path in one line, for a lesson that has only goals and a picture. */
import { expect } from 'vitest';
import type { Predicate } from '../../../../src/lessons/format/task/goal.ts';
import { checkGoal } from '../../../../src/lessons/goals/goal-check.ts';
import { unseen, updatedGoal } from '../../../../src/lessons/goals/goal-state.ts';
import { check } from '../../../../src/lessons/goals/goals.ts';
import { boot, enter } from '../../../../src/lessons/start/prepare.ts';
import type { World } from '../../../../src/sim/cluster/world.ts';
import { type Path, type Place, placesOf, type Scene } from '../../../../src/ui/pictures/scene/scene.ts';
import { sceneOf } from '../../../../src/ui/pictures/scene/scene-of.ts';
import { signOfNote } from '../../../../src/ui/pictures/scene/signs.ts';
import type { Focus } from '../../../../src/ui/pictures/subject/focus.ts';

type Sketch = Focus['lesson'];

export function lessonOf(picture: string[], goals: readonly Predicate[] = [], rest: Partial<Sketch> = {}): Sketch {
  const entries = goals.map((predicate, index) => [`goal-${index}`, { predicate, stableForSeconds: 0 }]);
  return { track: 'tour', mode: 'fix', picture, goals: Object.fromEntries(entries), ...rest };
}

/** After one check of each goal. */
export async function focusOn(world: World, lesson: Sketch, isSecret = false): Promise<Focus> {
  const states = [];
  for (const id of Object.keys(lesson.goals)) {
    const finding = await checkGoal({ goals: lesson.goals, weak: [] }, id, (predicate) => check(world, predicate));
    states.push([id, updatedGoal(unseen, finding, world.now, 0)]);
  }
  return { lesson, isSecret, goals: Object.fromEntries(states) };
}

/** `client 200 OK → (web)[web 2/2]`, then each note as `; web: ✗ text`. A place that does not exist has a `?`. */
export function inOneLine(scene: Scene): string {
  if (scene.kind !== 'path') return scene.kind;
  const nameOf = ({ isMissing, name }: Place) => `${name}${isMissing ? '?' : ''}`;
  const wires = { meant: '→', mended: '⇒', broken: '✗' };
  const lineOf = ({ tiers, visitor }: Path) =>
    [
      visitor && `${visitor.name} ${visitor.result}`.trim(),
      ...tiers.flatMap(({ box, pill, wire }) => [
        wire && wires[wire],
        `${pill ? `(${nameOf(pill)})` : ''}${box ? `[${`${nameOf(box)} ${box.ready}`.trim()}]` : ''}`,
      ]),
    ]
      .filter(Boolean)
      .join(' ');
  const notes = scene.notes.map((note) => {
    const place = placesOf(scene).find(({ key }) => key === note.at);
    return [place && `${place.name}:`, signOfNote(note), note.text].filter(Boolean).join(' ');
  });
  return [scene.paths.map(lineOf).join(' | '), ...notes].join('; ');
}

export async function openCluster(cluster = 'single') {
  const { world, shell } = enter(await boot(cluster, 1));
  const scene = async (lesson?: Sketch, isSecret = false) =>
    sceneOf(world, lesson && (await focusOn(world, lesson, isSecret)), 'en');
  const type = async (...lines: string[]) => {
    for (const line of lines) expect(await shell.runScript(line), line).toMatchObject({ exitCode: 0 });
  };
  return {
    world,
    scene,
    type,
    /** Runs the commands, then lets the cluster settle. */
    async run(...lines: string[]) {
      await type(...lines);
      world.advance(25_000_000);
    },
    line: async (lesson?: Sketch, isSecret = false) => inOneLine(await scene(lesson, isSecret)),
  };
}
