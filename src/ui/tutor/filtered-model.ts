/** Applies the filters to the view model before it is drawn, so that screens need not know about filters. */

import type { ClusterView } from './cluster/parts-view.ts';
import type { FilterTarget, FindState } from './find.ts';
import type { ActiveStates } from './machine.ts';
import { holds, holdsPhrase, rank } from './matching.ts';
import { createMemo } from './memo.ts';
import { composePicture } from './panorama/compose.ts';
import type { Panorama } from './panorama/panorama.ts';
import { emptySubject } from './panorama/subject.ts';
import type { Language } from './text/language.ts';
import type { ClusterProvider, LessonSummary } from './view.ts';
import type { ViewModel } from './view-model.ts';

/** Maximum number of trace rows to search for matches. */
const traceReach = 5_000;

/** @returns the matching lessons: first those with the exact phrase in the title, then those with all words */
export function filterLessons(lessons: readonly LessonSummary[], { filters }: FindState): readonly LessonSummary[] {
  const query = filters.lessons ?? '';
  if (query === '') return lessons;
  const found = lessons.filter(({ id, track, title, summary, words = '', terms = '' }) =>
    holds(`${title} ${summary} ${track} ${id} ${words} ${terms}`, query),
  );
  const byTitle = rank(
    found.filter(({ title, words = '' }) => holds(`${title} ${words}`, query)),
    query,
    ({ title }) => title,
  );
  const whole = found.filter(({ title, words = '' }) => holdsPhrase(`${title} ${words}`, query));
  return [...new Set([...whole, ...byTitle, ...found])];
}

export function filteredModel(model: ViewModel): ViewModel {
  const { state, cluster, text } = model;
  if (!model.overlay) return model;
  const { map = '', trace = '' } = state.find.filters;
  if (map + trace === '') return model;
  const { none } = text.find;
  return {
    ...model,
    cluster: filteredCluster(cluster, { map, trace }),
    text: {
      ...text,
      cluster: map === '' ? text.cluster : { ...text.cluster, noNodes: none },
      trace: trace === '' ? text.trace : { ...text.trace, none },
    },
  };
}

function filteredCluster(
  cluster: ClusterProvider,
  { map, trace }: Readonly<Record<'map' | 'trace', string>>,
): ClusterProvider {
  const filtered: Pick<ClusterProvider, 'cluster' | 'panorama' | 'trace'> = {
    cluster: () => filterCluster(cluster.cluster(), map),
    panorama: (language, isWhole) =>
      map === '' ? cluster.panorama(language, isWhole) : pictureOfMatches(cluster.cluster(), map, language),
    trace: (count) =>
      trace === ''
        ? cluster.trace(count)
        : cluster
            .trace(traceReach)
            .filter(({ from, to, what }) => holds(`${from} ${to} ${what}`, trace))
            .slice(-count),
  };
  return Object.setPrototypeOf(filtered, cluster);
}

const lastPicture = createMemo<Panorama>();

function pictureOfMatches(view: ClusterView, query: string, language: Language): Panorama {
  return lastPicture([view, query, language], () =>
    composePicture(filterCluster(view, query), { ...emptySubject(), showsSystem: true }, { language, isWhole: true }),
  );
}

/** Keeps matching parts and pods on their nodes; a matching node keeps all of its own. */
function filterCluster(view: ClusterView, query: string): ClusterView {
  if (query === '') return view;
  const whole = new Set(
    view.nodes.filter(({ name, state, role }) => holds(`${name} ${state} ${role}`, query)).map(({ name }) => name),
  );
  const pods = view.pods.filter(
    ({ namespace, name, node, state }) => whole.has(node) || holds(`${namespace}/${name} ${state} ${node}`, query),
  );
  const hosts = new Set(pods.map(({ node }) => node));
  const nodes = view.nodes
    .map((node) =>
      whole.has(node.name)
        ? node
        : { ...node, parts: node.parts.filter(({ id, state }) => holds(`${id} ${state}`, query)) },
    )
    .filter(({ name, parts }) => whole.has(name) || parts.length > 0 || hosts.has(name));
  return { ...view, nodes, pods };
}

/** @returns what `/` filters in the visible view */
export function filterTarget({ overlay, screen, window }: ActiveStates): FilterTarget {
  if (window) return window;
  if (overlay === 'timeline' || overlay === 'why') return 'map';
  if (overlay && overlay !== 'editor') return overlay;
  return screen === 'welcome' || screen === 'list' ? 'lessons' : 'shell';
}
