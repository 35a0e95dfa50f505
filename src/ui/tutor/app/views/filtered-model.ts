/** Applies the filters to the view model before it is drawn, so that screens need not know about filters. */

import { holds } from '../../../words/matching.ts';
import type { ActiveStates } from '../../core/screens.ts';
import type { ClusterProvider } from '../../live-cluster/cluster-provider.ts';
import type { FilterTarget } from '../../prompt/find.ts';
import type { ViewModel } from './view-model.ts';

/** Maximum number of trace rows to search for matches. */
const traceReach = 5_000;

export function filteredModel(model: ViewModel): ViewModel {
  const { cluster, overlay, state, text } = model;
  const query = state.find.filters.trace;
  if (!overlay || !query) return model;
  return {
    ...model,
    cluster: withFilteredTrace(cluster, query),
    text: { ...text, trace: { ...text.trace, none: text.find.none } },
  };
}

function withFilteredTrace(cluster: ClusterProvider, query: string): ClusterProvider {
  const trace: ClusterProvider['trace'] = (count) =>
    cluster
      .trace(traceReach)
      .filter(({ from, to, what }) => holds(`${from} ${to} ${what}`, query))
      .slice(-count);
  return new Proxy(cluster, { get: (whole, name) => (name === 'trace' ? trace : memberOf(whole, name)) });
}

/** A method is bound, because it may use private fields. */
function memberOf(cluster: ClusterProvider, name: string | symbol): unknown {
  const member: unknown = Reflect.get(cluster, name);
  return typeof member === 'function' ? member.bind(cluster) : member;
}

/** @returns what `/` filters in the visible view */
export function filterTarget({ overlay, screen, window }: ActiveStates): FilterTarget {
  if (window) return window;
  if (overlay === 'timeline' || overlay === 'why') return 'trace';
  if (overlay && overlay !== 'editor' && overlay !== 'map' && overlay !== 'pager') return overlay;
  return screen === 'welcome' || screen === 'list' ? 'lessons' : 'shell';
}
