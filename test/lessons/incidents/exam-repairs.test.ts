/** The texts of the exam's repairs. `every-cause.slow.test.ts` proves their symptoms, and `judge.slow.test.ts` grades one. */

import { expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { repairTemplates } from '../../../src/lessons/exam/repairs.ts';
import { openCatalogue } from '../../../src/lessons/incidents/catalogue.ts';
import { LANGUAGES } from '../../../src/sim/lib/language.ts';
import { createTheme } from '../../../src/ui/ink/theme.ts';
import { markdownRows } from '../../../src/ui/ink/work/pages.ts';
import { taskMarkdown } from '../../../src/ui/tutor/modes/exam/sentences.ts';

const catalogue = openCatalogue(nodeFiles);
const tasks = new Map(
  catalogue.causes.flatMap((cause) =>
    repairTemplates({ ...catalogue, causes: [cause] }, nodeFiles).map(({ draw }) => [cause.id, draw(1)] as const),
  ),
);

test('exam/repairs/symptoms.ts lists exactly the causes that do not develop', () => {
  expect([...tasks.keys()]).toEqual(catalogue.causes.filter(({ develops }) => !develops).map(({ id }) => id));
});

test.each(LANGUAGES)(
  'every repair has a sentence for each goal, hides its cause and fits 9 rows, in %s',
  (language) => {
    const theme = createTheme({ hasColour: false, isAscii: false, isPlain: true });
    for (const [id, task] of tasks) {
      const text = taskMarkdown({ task, weight: 17 }, language);
      expect(Object.keys(task.texts[language].goals), id).toEqual(Object.keys(task.goals));
      expect(text, id).not.toMatch(/undefined|<\w+>|node-\d|cp-1|kube-|etcd|DNS|Ingress|Policy/);
      expect(markdownRows(text, 78, theme).length, id).toBeLessThanOrEqual(9);
    }
  },
);

test.each([
  ['scheduler-flag', 'The last rollout does not finish.'],
  ['api-flag', '`kubectl` cannot change anything.'],
  ['ingress-class', '`http://shop.example/` answers HTTP 404.'],
  ['store-frozen', 'a POST of `book=Moby+Dick` to `http://library.example/loans` answers HTTP 500.'],
  ['policy-left-over', 'no longer holds: "Only `web` can connect to `api`".'],
])('%s states its symptom', (id, symptom) => {
  expect(tasks.get(id)?.texts.en.situation).toContain(symptom);
});
