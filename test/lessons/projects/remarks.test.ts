import { expect, test } from 'vitest';
import type { Project, Stage, StageResult } from '../../../src/lessons/format/lesson/project.ts';
import { effortText } from '../../../src/lessons/projects/remarks.ts';

const project = { programs: [{ replaces: 'kube-scheduler' }] } as unknown as Project;

test.each([
  [{ requests: 1, seconds: 0 }, undefined, '1 request', '1 petición'],
  [{ requests: 9, seconds: 0.4 }, undefined, '9 requests, 0.4 s total delay', '9 peticiones, 0,4 s de demora total'],
  [
    { requests: 9, seconds: 0 },
    { requests: 40, seconds: 0.2 },
    '9 requests, 0.0 s total delay (kube-scheduler: 40, 0.2 s)',
    '9 peticiones, 0,0 s de demora total (kube-scheduler: 40 y 0,2 s)',
  ],
])('a pass names its delay only if there is one, or one to compare it with: %j, %j', (effort, reference, en, es) => {
  expect(effortText(project, { reference } as Stage, { effort } as StageResult)).toEqual({ en, es });
});
