import { innerCharts } from '../../../pictures/xray/machine.ts';
import type { ViewModel } from '../views/view-model.ts';

/** @returns the entries of a picture that shows the same mechanism as the X-ray's open tab; undefined if it shows none, or might give a cause away */
export function entriesOfXRay({ cluster, lesson, overlay, state }: ViewModel): string[] | undefined {
  const inspection =
    overlay === 'xray' && !lesson?.isSecret ? cluster.inspect(state.partId, state.xray.tab) : undefined;
  if (!inspection) return undefined;
  const { id, view } = inspection;
  const [host = '', program = ''] = id.split('/');
  const isComponent = cluster.facts?.machines().includes(host);
  const subject = isComponent ? `machine/${host}` : id;
  if (view.kind === 'closeUp') {
    const { of } = view.describe(state.language);
    return [`close-up/${of.replace(/[A-Z]/, (capital) => `-${capital.toLowerCase()}`)}`, subject];
  }
  const chart = isComponent ? (innerCharts[program]?.[0] ?? program) : 'container';
  return view.kind === 'machine' ? [`chart/${chart}`, subject] : undefined;
}
