/** The text that `copy` takes from the view on top. */
import { formatMoment } from '../../../words/format-time.ts';
import type { ViewModel } from './view-model.ts';

/** Maximum number of trace rows to copy. */
const traceRows = 500;

/** @param xrayLines  returns the X-ray's open tab as the medium lays it out, without colours */
export function textInSight(model: ViewModel, xrayLines: () => readonly string[]): string {
  if (model.overlay === 'xray') return `${xrayLines().join('\n').trimEnd()}\n`.trimStart();
  if (model.overlay === 'trace')
    return model.cluster
      .trace(traceRows)
      .map(({ atUs, from, to, what }) => `${formatMoment(atUs)}\t${from}\t${to}\t${what}\n`)
      .join('');
  const output = model.terminal?.lastOutput ?? '';
  // A shared text does not open with the sentence that `share` prints below it.
  return (model.lesson?.isFinished && model.lesson.result) || (/^k8sd\d+\.\S+\n/.exec(output)?.[0] ?? output);
}
