/** Lets a test name a shell's place by the prompt that a learner would see there. */
import type { ShellPlace } from '../../src/shell/laptop/terminals/place.ts';

/** The machines are the laptop, `cp-N` and `node-N`; any other host is a pod. */
export function placeAt(prompt: string): ShellPlace {
  if (prompt === '> ') return { kind: 'unfinished', isInPod: false };
  const [, user = '', host, directory = ''] = /^(.+)@(laptop|cp-\d|node-\d):(.*)[$#] $/.exec(prompt) ?? [];
  if (host === undefined) return { kind: /[@ ].*# $/.test(prompt) ? 'container' : 'program' };
  return { kind: 'machine', user, host, directory: directory.replace(/^~/, '/root'), isNested: host !== 'laptop' };
}
