/** What the actions of a container's statechart work with. */
import type { Io } from '../../../kernel/io.ts';
import type { KubeletMemory } from '../memory.ts';
import type { ContainerWorker, PodWorker } from '../pods/worker.ts';

export interface ContainerContext {
  readonly me: KubeletMemory;
  readonly io: Io;
  readonly pod: PodWorker;
  readonly container: ContainerWorker;
}
