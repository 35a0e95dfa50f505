/** Says in sentences what the overlays show: the map, the trace, the timeline and the X-ray. */

import { partsInOrder } from '../tutor/cluster/cluster-map.ts';
import { describeChanges, describeCluster } from '../tutor/cluster/cluster-words.ts';
import type { ClusterView } from '../tutor/cluster/parts-view.ts';
import { findSubject } from '../tutor/commands/views.ts';
import { formatMoment, formatTime } from '../tutor/format-time.ts';
import { holds } from '../tutor/matching.ts';
import { plainTexts } from '../tutor/text/plain.ts';
import type { Tutor } from '../tutor/tutor.ts';
import type { ClusterProvider } from '../tutor/view.ts';
import { tabContent } from '../tutor/xray/tabs/tab-content.ts';
import { plainLines } from './plain-lines.ts';
import { drawingLines } from './plain-tab.ts';

const listedRows = 10;
/** Wait until nothing has changed for this long, then report all changes together. */
const settleMs = 1_500;

export type ClusterAnnouncer = ReturnType<typeof createClusterAnnouncer>;

export function createClusterAnnouncer(tutor: () => Tutor, say: (...lines: readonly string[]) => void) {
  /** The cluster as last reported, and as last seen. */
  let known: { readonly of: ClusterProvider; announced: ClusterView; seen: ClusterView } | undefined;
  let settledAt = 0;
  let isQuiet = false;
  const text = () => tutor().text();
  const plain = () => plainTexts[tutor().state.language];
  const knownNow = () => {
    const { cluster } = tutor();
    if (known?.of !== cluster) known = { of: cluster, announced: cluster.cluster(), seen: cluster.cluster() };
    return known;
  };
  /** @returns the changes since the last call */
  const changes = () => {
    const state = knownNow();
    const before = state.announced;
    state.announced = state.of.cluster();
    return describeChanges(before, state.announced, text());
  };
  const announceCluster = (isWhole: boolean) => {
    changes();
    say(...describeCluster(tutor().cluster.cluster(), text(), isWhole));
  };
  const announceClock = () => {
    const { atUs, speed, isPaused } = tutor().cluster.clock();
    say(plain().clock(formatTime(atUs, isPaused), speed, isPaused));
  };
  /** @param query  subject and optional tab: `cp-1/etcd`, `etcd raft`, `pod/default/web-…` */
  const announceXRay = (query: string) => {
    const { cluster } = tutor();
    const [name = '', wanted = ''] = query.split(' ');
    const words = text().xray;
    const id = name === '' ? undefined : findSubject(cluster.subjects(), name);
    if (id === undefined)
      return say(
        partsInOrder(cluster.cluster())
          .map((part) => part.id)
          .join(', '),
      );
    const tabs = cluster.inspect(id)?.tabs ?? [];
    const xray = cluster.xray(id);
    const tab = tabs.find((each) => wanted !== '' && (each === wanted || words.tabs[each].startsWith(wanted)));
    if (tab === undefined) say(words.title(`${id}: ${tabs.map((each) => words.tabs[each]).join(', ')}`));
    const inspection = cluster.inspect(id, tab);
    if (inspection?.view.kind === 'closeUp') {
      say(...drawingLines(inspection.view, tutor().model()));
      if (tab !== undefined || !xray) return;
    }
    if (xray && (tab === undefined || tab === 'machine')) {
      say(plain().xray(id, xray.current));
      for (const state of xray.states) {
        const ways = state.transitions.map((way) => `${way.label} → ${way.target}`).join(', ');
        say(`${state.name}${state.name === xray.current ? ` (${words.now})` : ''}: ${ways}`);
      }
    } else if (inspection) {
      const { view } = inspection;
      if (view.kind === 'machine') say(...drawingLines(view, tutor().model()));
      say(...plainLines(tabContent(view, text()).blocks));
    }
  };

  return {
    /** Takes a cluster that was just opened as the one that later changes are compared with. */
    meet: () => void knownNow(),
    /** @returns the changes that have not been reported, once the cluster has settled */
    settledChanges(): string[] {
      if (isQuiet || !tutor().shell) return [];
      const state = knownNow();
      const now = state.of.cluster();
      if (now !== state.seen && describeChanges(state.seen, now, text()).length > 0)
        settledAt = performance.now() + settleMs;
      state.seen = now;
      return performance.now() > settledAt ? changes() : [];
    },
    changes() {
      const found = changes();
      say(...(found.length > 0 ? found : [text().words.noChange]));
    },
    toggleQuiet() {
      isQuiet = !isQuiet;
      say(isQuiet ? text().words.quiet : text().words.aloud);
    },
    describe: announceCluster,
    clock: announceClock,
    xray: announceXRay,
    trace(word: string) {
      const rows = tutor()
        .cluster.trace(5_000)
        .filter(({ from, to, what }) => holds(`${from} ${to} ${what}`, word));
      for (const { atUs, from, to, what } of rows.slice(-listedRows))
        say(`${formatMoment(atUs)} ${from}${to === '' ? '' : ` → ${to}`}: ${what}`);
      if (rows.length === 0) say(text().trace.none);
    },
    marks() {
      const marks = tutor().cluster.history.marks().slice(-listedRows);
      for (const { atUs, kind, subject, what } of marks)
        say(`${formatTime(atUs, false)} ${text().time.marks[kind]}: ${subject} ${what}`);
      if (marks.length === 0) say(text().time.noMarks);
    },
  };
}
