import { expect, test, vi } from 'vitest';
import { tryStages } from '../../../../../../src/lessons/projects/try-stages.ts';
import { TrialPace } from '../../../../../../src/ui/tutor/modes/project/trials/trial-pace.ts';
import { lessons } from '../../../../../lessons/all-lessons.ts';

async function play(isWatched: boolean) {
  const lesson = lessons.find(({ id }) => id === 'my-scheduler')!;
  const { id, solution } = lesson.project!.stages[0]!;
  for await (const news of tryStages(lesson, solution, { stages: [id], seed: 1 })) {
    if (news.kind === 'cluster' && isWatched)
      news.gateway.pace = new TrialPace(news.gateway.world, () => news.programs.copies, 20);
    if (news.kind === 'result') return { ...news.result, world: news.result.world?.inputs.map(({ at }) => at) };
  }
  return undefined;
}

test('a watched trial pauses, and goes exactly as it does at full speed', { timeout: 60_000 }, async () => {
  const pauses = vi.spyOn(TrialPace.prototype, 'turn');
  expect(await play(true)).toEqual(await play(false));
  expect(pauses).toHaveBeenCalled();
});
