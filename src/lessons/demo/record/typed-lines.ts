/** What the sandbox keeps of each typed line, so that it can write a demo later. */
import type { ShellPlace } from '../../../shell/laptop/terminals/place.ts';
import { objectsOf } from '../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { KubeObject } from '../../../sim/k8s/api/types.ts';

export interface TypedLine {
  readonly line: string;
  readonly atUs: number;
  /** The number of the world's inputs before it. */
  readonly inputs: number;
  /** Where it was typed. */
  readonly place: ShellPlace;
  /** The pods with random names that it names, as they were before it. */
  readonly pods: readonly KubeObject[];
  /** Absent while it runs. */
  readonly end?: LineEnd | undefined;
}

interface LineEnd {
  readonly atUs: number;
  readonly exitCode: number;
  /** Where it has left the shell. */
  readonly place: ShellPlace;
  /** kubectl has rejected its arguments or flags. */
  readonly isMistyped: boolean;
}

/** A piece of the demo that is made of typed lines. */
export type Entry =
  | { readonly kind: 'heading'; readonly text: string }
  | { readonly kind: 'command'; readonly text: string; readonly isChange: boolean }
  | { readonly kind: 'offstage'; readonly text: string }
  /** A command that the demo cannot repeat. */
  | { readonly kind: 'leftOut'; readonly text: string };

/** Also matches other names. It only spares most lines the search among all pods. */
const RANDOM_NAME = /(?<![a-z\d.-])[a-z\d][a-z\d.-]*[b-df-hj-np-tv-xz24-9]{5}(?![\w-])/g;

export function randomPodsIn(line: string, { kernel }: World): KubeObject[] {
  const names = new Set(line.match(RANDOM_NAME));
  if (names.size === 0) return [];
  return objectsOf(kernel.state, 'pods').filter(
    ({ metadata: { generateName, name } }) => generateName !== undefined && names.has(name),
  );
}
