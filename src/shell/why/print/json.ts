/** A line of `why --json`, as docs/FORMATS.md describes it. */

import type { Ref } from '../../../sim/diagnosis/refs.ts';
import { SECOND } from '../../../sim/lib/units.ts';
import type { WhyLine } from './lines.ts';

export function asData({ kind, ref, error, depth, text, atUs, isRoot, hop, command }: WhyLine) {
  const seconds = atUs === undefined ? undefined : atUs / SECOND;
  return {
    depth,
    text,
    hop: hop?.kind,
    ok: hop?.isOk,
    command,
    seconds,
    origin: isRoot,
    kind,
    ref: ref && refAsData(ref),
    error: error || undefined,
  };
}

function refAsData(ref: Ref) {
  if (ref.type === 'object') return { kind: ref.kind, namespace: ref.namespace, name: ref.name };
  return { kind: ref.type, host: ref.type === 'component' ? ref.host : undefined, name: ref.name };
}
