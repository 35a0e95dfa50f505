/** Says in sentences what the overlays show: the map, the trace, the timeline and the X-ray. */

import { partsInOrder } from '../cluster/cluster-map.ts';
import { describeChanges, describeCluster } from '../cluster/describe/describe-cluster.ts';
import type { ClusterView } from '../cluster/parts-view.ts';
import { tabContent } from '../pictures/xray/tabs/tab-content.ts';
import { subjectNamed } from '../tutor/app/commands/views.ts';
import type { AppChannel } from '../tutor/app/views/view-model.ts';
import type { ClusterProvider } from '../tutor/live-cluster/cluster-provider.ts';
import { formatMoment, formatTime } from '../words/format-time.ts';
import { holds } from '../words/matching.ts';
import { plainLines } from './plain-lines.ts';
import { drawingLines } from './plain-tab.ts';
import { plainTexts } from './words.ts';

const listedRows = 10;
/** Wait until nothing has changed for this long, then report all changes together. */
const settleMs = 1_500;

type Say = (...lines: readonly string[]) => void;

/** A cluster as it was last reported, and as it was last seen. */
interface KnownCluster {
  readonly of: ClusterProvider;
  announced: ClusterView;
  seen: ClusterView;
}

export class ClusterAnnouncer {
  readonly #tutor: () => AppChannel;
  readonly #say: Say;
  #known: KnownCluster | undefined;
  #settledAtMs = 0;
  #isQuiet = false;

  constructor(tutor: () => AppChannel, say: Say) {
    this.#tutor = tutor;
    this.#say = say;
  }

  /** Later changes are compared with a cluster that was just opened. */
  meet(): KnownCluster {
    const { cluster } = this.#tutor();
    if (this.#known?.of !== cluster)
      this.#known = { of: cluster, announced: cluster.cluster(), seen: cluster.cluster() };
    return this.#known;
  }

  /** @returns the changes that have not been reported, once the cluster has settled */
  settledChanges(): string[] {
    if (this.#isQuiet || !this.#tutor().model().terminal) return [];
    const known = this.meet();
    const now = known.of.cluster();
    if (now !== known.seen && describeChanges(known.seen, now, this.#text.language).length > 0)
      this.#settledAtMs = performance.now() + settleMs;
    known.seen = now;
    return performance.now() > this.#settledAtMs ? this.#takeChanges() : [];
  }

  changes(): void {
    const found = this.#takeChanges();
    this.#say(...(found.length > 0 ? found : [this.#text.words.noChange]));
  }

  toggleQuiet(): void {
    this.#isQuiet = !this.#isQuiet;
    this.#say(this.#isQuiet ? this.#text.words.quiet : this.#text.words.aloud);
  }

  describe(isWhole: boolean): void {
    this.#takeChanges();
    this.#say(...describeCluster(this.#tutor().cluster.cluster(), this.#text.language, isWhole));
  }

  clock(): void {
    const { cluster, state } = this.#tutor();
    const { atUs, speed, isPaused } = cluster.clock();
    this.#say(plainTexts[state.language].clock(formatTime(atUs, isPaused), speed, isPaused));
  }

  /** @param query  subject and optional tab: `cp-1/etcd`, `etcd raft`, `pod/default/web-…` */
  xray(query: string): void {
    this.#say(...xrayLines(query, this.#tutor()));
  }

  trace(word: string): void {
    const { cluster } = this.#tutor();
    const rows = cluster.trace(5_000).filter(({ from, to, what }) => holds(`${from} ${to} ${what}`, word));
    for (const { atUs, from, to, what } of rows.slice(-listedRows))
      this.#say(`${formatMoment(atUs)} ${from}${to === '' ? '' : ` → ${to}`}: ${what}`);
    if (rows.length === 0) this.#say(this.#text.trace.none);
  }

  marks(): void {
    const marks = this.#tutor().cluster.history.marks().slice(-listedRows);
    for (const { atUs, kind, subject, what } of marks)
      this.#say(`${formatTime(atUs, false)} ${this.#text.time.marks[kind]}: ${subject} ${what}`);
    if (marks.length === 0) this.#say(this.#text.time.noMarks);
  }

  get #text() {
    return this.#tutor().model().text;
  }

  /** @returns the changes since the last call */
  #takeChanges(): string[] {
    const known = this.meet();
    const before = known.announced;
    known.announced = known.of.cluster();
    return describeChanges(before, known.announced, this.#text.language);
  }
}

function xrayLines(query: string, tutor: AppChannel): string[] {
  const { cluster } = tutor;
  const model = tutor.model();
  const words = model.text.xray;
  const [name = '', wanted = ''] = query.split(' ');
  const named = name === '' ? undefined : subjectNamed(cluster, name);
  const id = named && (cluster.inspect(named)?.id ?? named);
  if (id === undefined) {
    const parts = partsInOrder(cluster.cluster());
    return [parts.map((part) => part.id).join(', ')];
  }
  const tabs = cluster.inspect(id)?.tabs ?? [];
  const chart = cluster.xray(id);
  const tab = tabs.find((each) => wanted !== '' && (each === wanted || words.tabs[each].startsWith(wanted)));
  const lines = tab === undefined ? [words.title(`${id}: ${tabs.map((each) => words.tabs[each]).join(', ')}`)] : [];
  const view = cluster.inspect(id, tab)?.view;
  if (view?.kind === 'closeUp') {
    lines.push(...drawingLines(view, model));
    if (tab !== undefined || !chart) return lines;
  }
  if (chart && (tab === undefined || tab === 'machine')) {
    lines.push(plainTexts[model.state.language].xray(id, chart.current));
    for (const state of chart.states) {
      const ways = state.transitions.map((way) => `${way.label} → ${way.target}`).join(', ');
      lines.push(`${state.name}${state.name === chart.current ? ` (${words.now})` : ''}: ${ways}`);
    }
    if (view && tab === 'machine') lines.push(...drawingLines(view, model));
  } else if (view) {
    if (view.kind === 'machine') lines.push(...drawingLines(view, model));
    lines.push(...plainLines(tabContent(view, model.state.language).blocks));
  }
  return lines;
}
