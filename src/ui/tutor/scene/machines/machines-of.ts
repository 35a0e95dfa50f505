/** The machines: a subject in the control plane or on a node. */
import { emptyScene, type Scene } from '../scene.ts';
import type { Subject } from '../subject.ts';

export function machinesOf({ language }: Subject): Scene {
  return emptyScene(language);
}
