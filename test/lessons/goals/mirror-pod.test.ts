/** Deleting a static pod with kubectl does not restart it, and the tutor says so in every lesson. */

import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { loadLessons } from '../../../src/lessons/format/load/load.ts';
import { createRun } from '../../../src/lessons/run/run.ts';
import { prepare } from '../../../src/lessons/start/prepare.ts';
import { viewOf } from '../../../src/ui/tutor/modes/lesson/view/lesson-view.ts';
import { byKind } from '../../ui/tutor/modes/lesson/remarks.ts';

test('the remark appears after the deletion and disappears when the container has restarted', async () => {
  const { lessons } = loadLessons(nodeFiles, [
    fileURLToPath(new URL('../../../lessons-content/kubelet', import.meta.url)),
  ]);
  const lesson = lessons.find(({ id }) => id === 'config-error')!;
  const run = createRun(lesson, await prepare(lesson));
  const remarksAfter = async (line: string) => {
    await run.prepared.shell.run(`${line}; sleep 5`, () => {}, new AbortController().signal);
    await run.observe();
    return byKind(viewOf(run, 0, 'en')).asides;
  };
  expect(await remarksAfter('kubectl delete pod -n kube-system -l component=kube-scheduler --dry-run=server')).toEqual(
    [],
  );
  expect(await remarksAfter('kubectl delete pod -n kube-system -l k8s-app=kube-dns')).toEqual([]);
  const [remark] = await remarksAfter('kubectl delete pod -n kube-system -l component=kube-scheduler');
  expect(remark).toMatch(/only the mirror pod/);
  expect(byKind(viewOf(run, 0, 'es')).asides[0]).toMatch(/solo borró el mirror pod/);
  const asked = lesson.steps.findIndex(({ ask }) => ask !== undefined && ask.evidence.length > 0);
  while (run.state.stepIndex < asked) run.next();
  expect(byKind(viewOf(run, asked, 'en')).asides).toEqual([]);
  expect(await remarksAfter("ssh cp-1 'crictl stop $(crictl ps -q --name kube-scheduler)'; sleep 30")).toEqual([]);
}, 60_000);
