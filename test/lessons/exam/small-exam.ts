/** Made-up tasks of an exam. Their cluster is the one that the tests of incidents share, so none has to boot. */
import type { ExamTask, TaskTemplate } from '../../../src/lessons/exam/task.ts';
import { startOf } from '../../../src/lessons/incidents/system-world.ts';
import { kiosk } from '../incidents/kiosk.ts';
import { goalOf } from '../tiny-lesson.ts';

export const hasMap = (name: string) => goalOf({ kind: 'exists', target: `configmap/kiosk/${name}` });

/** Without further fields, it asks for the ConfigMap `one`. */
export function examTask(id: string, fields: Partial<ExamTask> = {}): ExamTask {
  const { goals = { one: hasMap('one') } } = fields;
  const sentences = Object.fromEntries(Object.keys(goals).map((name) => [name, `Make ${name}.`]));
  const text = {
    title: `Title of ${id}`,
    situation: 'Something is missing.',
    goals: sentences,
    changes: [],
    note: 'A note.',
  };
  return {
    ...startOf(kiosk),
    id,
    certs: ['CKA/rbac'],
    weight: 5,
    skills: [],
    study: [],
    host: 'laptop',
    goals,
    solutions: [['kubectl create configmap one']],
    texts: { en: text, es: text },
    ...fields,
  };
}

export const templateOf = (task: ExamTask): TaskTemplate => ({ id: task.id, certs: task.certs, draw: () => task });
