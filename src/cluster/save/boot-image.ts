/**
 * The exact state and trace of a world that has had no input yet, as text. The build writes it, so that a new process need not boot the cluster.
 * Unlike the documented image of a saved session (`image/`), only the same simulator can read it.
 */
import { LEDGER } from '../../k8s/api/managed-fields/ledger.ts';
import { pack, unpack } from '../../kernel/pack.ts';
import type { KernelState } from '../../kernel/state.ts';
import { restoreTrace, type Trace } from '../../kernel/trace.ts';
import { isWorthKeeping } from '../observe/trace-words.ts';

export interface Booted {
  readonly state: KernelState;
  readonly trace: Trace;
}

type Content = Pick<Booted, 'state'> & Pick<Trace, 'capacity' | 'rows' | 'sifted'>;

export function writeBootImage({ state, trace: { capacity, rows, sifted } }: Booted): string {
  return pack({ state, capacity, rows, sifted } satisfies Content, [LEDGER]);
}

export function readBootImage(text: string): Booted {
  const { state, capacity, rows, sifted } = unpack(text, [LEDGER]) as Content;
  return { state, trace: restoreTrace({ capacity, rows, sifted, tells: isWorthKeeping }) };
}
