/** Says in sentences what the overlays show: the map, the trace, the timeline and the X-ray. */
import { describeChanges, describeCluster } from '../tutor/cluster/cluster-words.ts';
import { findSubject } from '../tutor/commands/views.ts';
import { formatMoment, formatTime } from '../tutor/format-time.ts';
import { holds } from '../tutor/matching.ts';
import type { Session } from '../tutor/session.ts';
import type { ClusterProvider, ClusterView } from '../tutor/view.ts';
import { composeTab } from './parts/xray/compose-tab.ts';
import type { Theme } from './theme.ts';

const listedRows = 10;
/** Wait until nothing has changed for this long, then report all changes together. */
const settleMs = 1_500;
const tableWidth = 80;

export function createClusterTeller(session: () => Session, say: (...lines: readonly string[]) => void, theme: Theme) {
  /** The cluster as last reported, and as last seen. */
  let known: { readonly of: ClusterProvider; told: ClusterView; seen: ClusterView } | undefined;
  let settledAt = 0;
  let isQuiet = false;
  const text = () => session().text();
  const knownNow = () => {
    const { cluster } = session();
    if (known?.of !== cluster) known = { of: cluster, told: cluster.cluster(), seen: cluster.cluster() };
    return known;
  };
  /** @returns the changes since the last call */
  const changes = () => {
    const state = knownNow();
    const before = state.told;
    state.told = state.of.cluster();
    return describeChanges(before, state.told, text());
  };
  const tellCluster = (isWhole: boolean) => {
    changes();
    say(...describeCluster(session().cluster.cluster(), text(), isWhole));
  };
  const tellClock = () => {
    const { atUs, speed, isPaused } = session().cluster.clock();
    say(text().plain.clock(formatTime(atUs, isPaused), speed, isPaused));
  };
  /** @param asked  subject and optional tab: `cp-1/etcd`, `etcd raft`, `pod/default/web-…` */
  const tellXRay = (asked: string) => {
    const { cluster, run } = session();
    const [name = '', wanted = ''] = asked.split(' ');
    const words = text().xray;
    const id = (name === '' ? run?.component() : undefined) ?? findSubject(cluster.subjects(), name || 'apiserver');
    if (id === undefined) return say(text().lesson.noSubject(name));
    const tabs = cluster.inspect(id)?.tabs ?? [];
    const xray = cluster.xray(id);
    const tab = tabs.find((each) => wanted !== '' && (each === wanted || words.tabs[each].startsWith(wanted)));
    if (tab === undefined) say(words.title(`${id}: ${tabs.map((each) => words.tabs[each]).join(', ')}`));
    const inspection = cluster.inspect(id, tab);
    if (xray && (tab === undefined || tab === 'machine')) {
      say(text().plain.xray(id, xray.current));
      for (const state of xray.states) {
        const ways = state.transitions.map((way) => `${way.label} → ${way.target}`).join(', ');
        say(`${state.name}${state.name === xray.current ? ` (${words.now})` : ''}: ${ways}`);
      }
    } else if (inspection) {
      const { head = [], lines } = composeTab(inspection.view, tableWidth, theme, text());
      say(...[...head, ...lines].map((line) => line.trimEnd()));
    }
  };

  const others: Readonly<Record<string, (argument: string) => void>> = {
    cluster: (word) => tellCluster(word !== ''),
    clock: tellClock,
    changes() {
      const found = changes();
      say(...(found.length > 0 ? found : [text().words.noChange]));
    },
    quiet() {
      isQuiet = !isQuiet;
      say(isQuiet ? text().words.quiet : text().words.aloud);
    },
    why: (name) => session().shell?.submit(`why ${name}`),
  };
  return {
    /** Reports changes once the cluster has settled. */
    listen() {
      if (isQuiet || !session().shell) return;
      const state = knownNow();
      const now = state.of.cluster();
      if (now !== state.seen && describeChanges(state.seen, now, text()).length > 0)
        settledAt = performance.now() + settleMs;
      state.seen = now;
      if (performance.now() > settledAt) say(...changes());
    },
    /** In the place of the commands that would open an overlay. */
    commands: {
      map: () => tellCluster(true),
      xray: (_how: string, asked: string) => tellXRay(asked),
      trace(_how: string, word: string) {
        const rows = session()
          .cluster.trace(5_000)
          .filter(({ from, to, what }) => holds(`${from} ${to} ${what}`, word));
        for (const { atUs, from, to, what } of rows.slice(-listedRows))
          say(`${formatMoment(atUs)} ${from}${to === '' ? '' : ` → ${to}`}: ${what}`);
      },
      timeline() {
        const marks = session().cluster.history.marks().slice(-listedRows);
        for (const { atUs, kind, subject, what } of marks)
          say(`${formatTime(atUs, false)} ${text().time.marks[kind]}: ${subject} ${what}`);
        if (marks.length === 0) say(text().time.noMarks);
      },
      pause() {
        session().cluster.setPaused(!session().cluster.clock().isPaused);
        tellClock();
      },
      faults: () => session().shell?.submit('fault list'),
      sandboxMenu: () => say(text().plain.noMenu),
    },
    /** Commands after a colon that the full screen does not need. */
    others,
  };
}
