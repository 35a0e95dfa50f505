/** How a component tells the user that a real cluster would treat an object differently. */
import type { Io } from '../../kernel/io.ts';
import type { KubeObject } from '../api/types.ts';

/** The API server ends the limit when the object is edited, so call this after each change. @param what  follows `not simulated: ` */
export function reportLimit(io: Io, { kind, metadata }: Pick<KubeObject, 'kind' | 'metadata'>, what: string): void {
  const { namespace = '', name, uid = '' } = metadata;
  io.meetLimit(`not simulated: ${what}`, { object: { kind, namespace, name, uid } });
}
