/** Asks one question at the terminal. */
import { createInterface } from 'node:readline';

/** @returns undefined after Ctrl-C or Ctrl-D */
export function ask(question: string): Promise<string | undefined> {
  const reader = createInterface({ input: process.stdin, output: process.stdout });
  return new Promise((resolve) => {
    reader.once('close', () => resolve(undefined));
    reader.question(question, (answer) => {
      resolve(answer);
      reader.close();
    });
  });
}
