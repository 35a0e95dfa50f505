/** Finds the sentence `not simulated: …` in the output of a container, so that the pod's status and events can repeat it. */

/** Notices of programs that went on running: a stand-in that introduces itself, or an option that was ignored. */
const NOTICE = /in its place|A stand-in|accepted without any effect/;

/** @returns the last such sentence, up to the end of its line */
export function refusalIn(output: string): string | undefined {
  const line = output.split('\n').findLast((text) => text.includes('not simulated: ') && !NOTICE.test(text));
  return line?.slice(line.indexOf('not simulated: '));
}

/** Adds the refusal in a program's output to a message that does not show that output. */
export function withRefusal(message: string, output: string): string {
  const refusal = refusalIn(output);
  return refusal === undefined ? message : `${message} (${refusal})`;
}
