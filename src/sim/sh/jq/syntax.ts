/** The syntax tree of a jq program. Operators, assignments and string interpolation are calls. */

import type { Value } from './values.ts';

export type JqNode =
  | { kind: 'identity' }
  | { kind: 'literal'; value: Value }
  | { kind: 'variable'; name: string }
  /** Without a key, it iterates. `isOptional` hides the errors of this step, but not those of `base`. */
  | { kind: 'index'; base: JqNode; key: JqNode | undefined; isOptional: boolean }
  | { kind: 'pipe'; left: JqNode; right: JqNode }
  | { kind: 'comma'; parts: JqNode[] }
  | { kind: 'array'; body: JqNode }
  | { kind: 'object'; entries: [key: JqNode, value: JqNode][] }
  | { kind: 'if'; condition: JqNode; whenTrue: JqNode; whenFalse: JqNode }
  | { kind: 'try'; body: JqNode; handler?: JqNode | undefined }
  /** `name` includes the number of arguments: `map/1`. */
  | { kind: 'call'; name: string; args: JqNode[] }
  | { kind: 'define'; definition: Definition; rest: JqNode }
  /** `names` are the variables of all patterns. */
  | { kind: 'bind'; source: JqNode; patterns: Pattern[]; names: string[]; body: JqNode }
  | Loop
  | { kind: 'label'; name: string; body: JqNode }
  | { kind: 'break'; name: string };

/** `foreach` has `extract`; `reduce` does not. */
export interface Loop {
  kind: 'loop';
  source: JqNode;
  pattern: Pattern;
  start: JqNode;
  update: JqNode;
  extract: JqNode | undefined;
}

export interface Definition {
  name: string;
  parameters: string[];
  body: JqNode;
}

/** The name of a variable, or the parts of an array or an object. */
export type Pattern = string | [key: JqNode, pattern: Pattern][];
