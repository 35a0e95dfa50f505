/** Finds the highlights of built-in lessons by playing them. */
import { expect, test } from 'vitest';
import { nodeFiles } from '../../../../src/host/nodejs/files.ts';
import { findHighlight } from '../../../../src/host/serve/page/preview/highlight.ts';
import { loadLibrary } from '../../../../src/lessons/format/load/library.ts';
import { thingsOf, visitorsOf } from '../../../../src/ui/pictures/scene/cluster-scene.ts';

const { lessons } = loadLibrary(nodeFiles);

async function sceneOf(id: string) {
  const lesson = lessons.find((each) => each.id === id);
  const highlight = lesson && (await findHighlight(lesson, nodeFiles));
  if (!highlight) throw new Error(`${id} has no highlight`);
  expect(highlight.es.scene.language).toBe('es');
  return highlight.en.scene;
}

test('the highlight of a rollout has answers of both versions', async () => {
  const visits = visitorsOf(await sceneOf('rolling-update')).flatMap((visitor) => visitor.visits);
  expect(new Set(visits.flatMap(({ revision }) => revision?.sign ?? [])).size).toBeGreaterThan(1);
});

test('a scene in which nothing exists yet is no highlight', async () => {
  await expect(sceneOf('my-operator')).rejects.toThrow('has no highlight');
});

test('the highlight of a repair has the symptom, and neither the cause nor the repair', async () => {
  const scene = await sceneOf('service-selector');
  expect(visitorsOf(scene).map(({ health }) => health)).toEqual(['broken']);
  expect(scene.links.filter(({ from, health }) => from.startsWith('service/') && health !== 'unknown')).toEqual([]);
  expect(
    thingsOf(scene).flatMap(({ details }) =>
      details.filter(({ isUnknown, kind }) => kind === 'selector' && !isUnknown),
    ),
  ).toEqual([]);
  expect(scene.notes.filter(({ moment }) => moment === 'cause' || moment === 'mended')).toEqual([]);
});
