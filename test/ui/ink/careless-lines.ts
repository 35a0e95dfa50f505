import { expect } from 'vitest';
import type { OpenTutor } from './open-tutor.ts';

/** Types lines that each get a remark in a lesson, and checks that only the shell answers. */
export async function expectNoRemarks(app: OpenTutor): Promise<void> {
  for (const [line, answer] of [
    ['what is a pod?', 'what: command not found'],
    ['kubctl get pods', 'kubctl: command not found'],
    ['kubectl get pod NAME', '(NotFound)'],
    ['kubectl apply -f nothing.yaml', 'does not exist'],
    ["I don't understand", "I don't understand"],
  ] as const) {
    await app.run(line);
    await app.sees(answer);
    expect(app.screen()).not.toMatch(/Tutor:|bash waits/);
  }
  app.press('ctrl+c');
  await app.sees('^C');
  await app.settled();
  expect(app.tutor.options.lessons.explained?.() ?? []).toEqual([]);
}
