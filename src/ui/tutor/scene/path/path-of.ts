/** The path of a request, or of another subject in the application. */
import type { PathScene } from '../scene.ts';
import type { Subject } from '../subject.ts';

export function pathOf({ language }: Subject): PathScene {
  return { kind: 'path', language, paths: [], notes: [], showsNodes: false };
}
