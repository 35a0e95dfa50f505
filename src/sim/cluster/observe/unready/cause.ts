/** What keeps a pod from being Ready, as plain data. `unready.ts` finds it. */

import type { Container, ContainerState, ContainerStatus } from '../../../k8s/api/types.ts';

/** A field below the pod's `spec`: `['initContainers', 0, 'image']`. */
export type FieldPath = readonly (string | number)[];

export interface PlacedContainer {
  readonly list: 'initContainers' | 'containers';
  readonly index: number;
  readonly spec: Container;
  readonly status: ContainerStatus | undefined;
}

export type Termination = NonNullable<ContainerState['terminated']>;

/** A field whose value the evidence shows to be at fault. */
export type Mistake = { readonly field: FieldPath } & MistakeDetail;

type MistakeDetail =
  | { readonly kind: 'unknownImage' | 'memoryLimit' | 'probePath' | 'probeDelay' | 'readOnlyRoot' | 'request' }
  | { readonly kind: 'missingObject'; readonly objectKind: string; readonly name: string }
  | { readonly kind: 'probePort'; readonly port: number; readonly openPorts: readonly number[] }
  | { readonly kind: 'capability'; readonly capability: string }
  | { readonly kind: 'profile'; readonly profile: string; readonly type: 'appArmorProfile' | 'seccompProfile' }
  /** The cause's message says all that is known. */
  | { readonly kind: 'value' };

export interface Warning {
  readonly reason: string;
  readonly message: string;
}

interface Evidence {
  /** The words of the scheduler, the kubelet or the probe; may be empty. */
  readonly message: string;
  /** The Event that shows the cause. */
  readonly warning?: Warning | undefined;
  /** Absent if no field is surely at fault. */
  readonly mistake?: Mistake | undefined;
}

export type PodCause = Evidence & { readonly container?: PlacedContainer | undefined } & (
    | { readonly kind: 'unseen' | 'unscheduled' }
    /** The kubelet has rejected, evicted or timed out the whole pod. */
    | { readonly kind: 'stopped'; readonly reason: string }
    /** No container has got further than the pod's volumes and network, or its own pull. */
    | { readonly kind: 'starting'; readonly reason: string }
    | { readonly kind: 'gated'; readonly condition: string }
  );

export type EndCause = Evidence & {
  /** `killed`: for a failed liveness or startup probe. `completed`: it has succeeded, and is not restarted. */
  readonly kind: 'ended' | 'killed' | 'completed';
  readonly container: PlacedContainer;
  readonly end: Termination;
  /** Of the run that has ended. */
  readonly lastLogLine: string | undefined;
};

export type ContainerCause =
  | EndCause
  | (Evidence & { readonly container: PlacedContainer } & (
        | { readonly kind: 'noImage' | 'notCreated'; readonly reason: string }
        | { readonly kind: 'initRuns' | 'probeFails' }
      ));

export type UnreadyCause = PodCause | ContainerCause;

export function fieldOf({ list, index }: PlacedContainer, ...below: FieldPath): FieldPath {
  return [list, index, ...below];
}

export function wrongValue(field: FieldPath): Mistake {
  return { kind: 'value', field };
}

/** `initContainers[0].image` */
export function fieldText(field: FieldPath): string {
  return field
    .map((step) => (typeof step === 'number' ? `[${step}]` : `.${step}`))
    .join('')
    .slice(1);
}
