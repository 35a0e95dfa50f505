/**
 * The real components pass the projects that replace them, so the trials accept a right program that we did not write. A pass shows their
 * figures from `reference` in lesson.yaml; docs/AUTHORING.md says how they are counted.
 */
import { tmpdir } from 'node:os';
import { describe, test } from 'vitest';
import { findProgram } from '../../../src/host/nodejs/find-program.ts';
import { outsideCommand } from '../../../src/host/outside/outside-command.ts';
import { tryStages } from '../../../src/lessons/projects/try-stages.ts';
import { lessons } from '../../lessons/all-lessons.ts';
import { sweep } from '../../support/sweep.ts';
import { ownEnvironment } from './children.ts';

const FLAGS = '--kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port=0';

describe.concurrent.each([
  ['kube-scheduler', 'my-scheduler', ''],
  ['kube-controller-manager', 'my-controller', '--controllers=replicaset-controller'],
])('the real %s in %s', (program, id, flags) => {
  const lesson = lessons.find((each) => each.id === id)!;
  const command = outsideCommand({
    line: `${program} ${FLAGS} ${flags}`,
    folder: tmpdir(),
    speed: 1,
    environment: ownEnvironment(),
  });

  test.skipIf(!findProgram(program)).for(sweep(lesson.project!.stages, (_stage, index) => index === 0))(
    'passes $id with about the recorded requests',
    { timeout: 600_000 },
    async (stage, { expect }) => {
      expect.hasAssertions();
      for await (const news of tryStages(lesson, {}, { stages: [stage.id], seed: 1, command })) {
        if (news.kind !== 'result') continue;
        expect(news.result.detail.en).toBe('');
        expect(news.result.effort!.requests).toBeGreaterThan(stage.reference!.requests / 2);
        expect(news.result.effort!.requests).toBeLessThan(stage.reference!.requests * 2);
      }
    },
  );
});
