/** What a row of the trace says. */
import type { TraceRow } from '../../sim/cluster/observe/trace.ts';
import type { Text } from '../tutor/app/text/text.ts';
import { formatMoment } from '../words/format-time.ts';
import { neutraliseLine } from '../words/line.ts';
import { type Span, type Tone, toned } from '../words/spans.ts';

export interface TraceWords {
  readonly time: string;
  readonly sender: string;
  /** `→ apiserver@cp-1`; empty if the row involves only the sender. */
  readonly receiver: string;
  readonly message: Span;
}

const tones: Readonly<Record<TraceRow['kind'], Tone | undefined>> = {
  call: undefined,
  event: 'dim',
  fault: 'broken',
  input: 'key',
  note: 'dim',
  state: 'good',
};

export function traceWords({ atUs, from, kind, to, what }: TraceRow, text: Text): TraceWords {
  const message = neutraliseLine(text.trace.said(what));
  return {
    time: formatMoment(atUs),
    sender: shortName(from, text),
    receiver: to === '' || to === from ? '' : `→ ${shortName(to, text)}`,
    message: toned(tones[kind], kind === 'fault' ? `✗ ${message}` : message),
  };
}

function shortName(name: string, text: Text): string {
  if (name === 'you') return text.trace.yours;
  return name.replace(/\bkube-/g, '').replace(/\bcontroller-manager/g, 'controllers');
}
