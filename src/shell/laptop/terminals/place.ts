/** What takes the next line that is typed at the learner's terminal. */

export type ShellPlace =
  | MachinePlace
  /** In a pod: a shell at its prompt, or another program, such as psql. */
  | { readonly kind: 'container' | 'program' }
  /** A command on a machine that waits for an answer. */
  | { readonly kind: 'question' }
  /** A shell that waits for the rest of a command, at the prompt `> `. */
  | { readonly kind: 'unfinished'; readonly isInPod: boolean };

/** The shell of the laptop or of a node, at its prompt. */
export interface MachinePlace {
  readonly kind: 'machine';
  readonly user: string;
  readonly host: string;
  readonly directory: string;
  /** `exit` would return to another shell, as after `ssh` or `sudo -i`. */
  readonly isNested: boolean;
}

/** Where a new shell is. */
export const laptopPlace: MachinePlace = {
  kind: 'machine',
  user: 'kubernetes-admin',
  host: 'laptop',
  directory: '/root',
  isNested: false,
};

/** Whether the next line begins a command. */
export function isAtShell({ kind }: ShellPlace): boolean {
  return kind === 'machine' || kind === 'container';
}

/** Whether the next line begins a command in the first shell, which `exit` cannot leave. */
export function isOutermost(place: ShellPlace): boolean {
  return place.kind === 'machine' && !place.isNested;
}

export function isInPod(place: ShellPlace): boolean {
  return place.kind === 'unfinished' ? place.isInPod : place.kind === 'container' || place.kind === 'program';
}

/** Whether the next line is the input of a running command, and no machine's shell reads it. */
export function isInput(place: ShellPlace): boolean {
  return place.kind === 'question' || isInPod(place);
}

export function isOnMachine(place: ShellPlace, host: string): place is MachinePlace {
  return place.kind === 'machine' && place.host === host;
}

/** Whether both are shells of one user on one machine. */
export function isSameLogin(a: ShellPlace, b: ShellPlace): boolean {
  return a.kind === 'machine' && isOnMachine(b, a.host) && a.user === b.user;
}

/** Whether both are shells of one user in one directory of one machine. */
export function isSamePlace(a: ShellPlace, b: ShellPlace): boolean {
  return a.kind === 'machine' && b.kind === 'machine' && isSameLogin(a, b) && a.directory === b.directory;
}
