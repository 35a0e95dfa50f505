/** What a row of the trace says. */

import { messageOf, type TraceRow } from '../../../sim/cluster/observe/trace.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { formatMoment } from '../../words/format-time.ts';
import { neutraliseLine } from '../../words/line.ts';
import { type Span, type Tone, toned } from '../../words/spans.ts';
import { traceWords } from './trace-words.ts';

export interface RowText {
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

export function describeRow(row: TraceRow, language: Language): RowText {
  const { atUs, from, kind, to } = row;
  const message = neutraliseLine(messageOf(row, language));
  return {
    time: formatMoment(atUs),
    sender: shortName(from, language),
    receiver: to === '' || to === from ? '' : `→ ${shortName(to, language)}`,
    message: toned(tones[kind], kind === 'fault' ? `✗ ${message}` : message),
  };
}

function shortName(name: string, language: Language): string {
  if (name === 'you') return traceWords[language].yours;
  return name.replace(/\bkube-/g, '').replace(/\bcontroller-manager/g, 'controllers');
}
