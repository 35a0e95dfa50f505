/** A reason to stop that the user can remove. It is printed without a stack trace. */
export class Refusal extends Error {}

export function runScript(script: () => void): void {
  try {
    script();
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    console.error(error.message);
    process.exitCode = 1;
  }
}
