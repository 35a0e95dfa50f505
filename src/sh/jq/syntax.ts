/** The syntax tree of a jq program. Operators, assignments and string interpolation are calls. */

import type { Value } from './values.ts';

export type Node =
  | { type: 'identity' }
  | { type: 'literal'; value: Value }
  | { type: 'variable'; name: string }
  /** Without a key, it iterates. `isOptional` hides the errors of this step, but not those of `base`. */
  | { type: 'index'; base: Node; key: Node | undefined; isOptional: boolean }
  | { type: 'pipe' | 'comma'; left: Node; right: Node }
  | { type: 'array'; body: Node }
  | { type: 'object'; entries: [key: Node, value: Node][] }
  | { type: 'if'; condition: Node; whenTrue: Node; whenFalse: Node }
  | { type: 'try'; body: Node; handler?: Node | undefined }
  /** `name` includes the number of arguments: `map/1`. */
  | { type: 'call'; name: string; args: Node[] }
  | { type: 'define'; definition: Definition; rest: Node }
  | { type: 'bind'; source: Node; patterns: Pattern[]; body: Node }
  | Loop
  | { type: 'label'; name: string; body: Node }
  | { type: 'break'; name: string };

/** `foreach` has `extract`; `reduce` does not. */
export interface Loop {
  type: 'loop';
  source: Node;
  pattern: Pattern;
  start: Node;
  update: Node;
  extract: Node | undefined;
}

export interface Definition {
  name: string;
  parameters: string[];
  body: Node;
}

/** The name of a variable, or the parts of an array or an object. */
export type Pattern = string | [key: Node, pattern: Pattern][];
