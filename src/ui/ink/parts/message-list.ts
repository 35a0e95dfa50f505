/** Lists the messages between the components as text, newest first. */

import type { Hop } from '../../../sim/cluster/observe/hops.ts';
import type { ClusterView } from '../../tutor/cluster/parts-view.ts';
import { formatMoment } from '../../tutor/format-time.ts';
import { clip, neutralise } from '../../tutor/line.ts';
import type { Text } from '../../tutor/text/en.ts';
import type { TerminalModel } from '../terminal-model.ts';

const silenceUs = 5_000_000;

/** @param host  only the messages from or to this machine */
export function messageLines(
  { cluster, text, theme }: Pick<TerminalModel, 'cluster' | 'text' | 'theme'>,
  host: string | undefined,
  width: number,
  height: number,
): string[] {
  const traffic = cluster.traffic();
  const isHere = ({ from, to }: Hop) => host === undefined || [from, to].some((id) => id.startsWith(`${host}/`));
  const [flying, arrived] = [traffic.flying.filter(isHere), traffic.arrived.filter(isHere)];
  const once = programsOnce(cluster.cluster());
  const isFlying = flying.length > 0 && traffic.progress < 1;
  const lines = isFlying ? [theme.paint('heading', `▸ ${hopWords(flying, text, once)}`)] : [];
  let index = arrived.length - 1;
  let laterUs = arrived.at(-1)?.atUs ?? 0;
  while (lines.length < height) {
    const hop = arrived[index--];
    // After a long pause, older messages are unrelated.
    if (!hop || laterUs - hop.atUs > silenceUs) break;
    laterUs = hop.atUs;
    const together: Hop[] = [hop];
    for (let other = arrived[index]; other && isTogether(hop, other); other = arrived[--index]) together.unshift(other);
    const [time, words] = [formatMoment(hop.atUs), hopWords(together, text, once)];
    lines.push(
      lines.length === 0 ? `${theme.paint('dim', `▸ ${time}`)} ${words}` : theme.paint('dim', `  ${time} ${words}`),
    );
  }
  return (lines.length > 0 ? lines : [theme.paint('dim', text.map.quiet)])
    .slice(0, height)
    .map((line) => clip(` ${line}`, width));
}

function isTogether(a: Hop, b: Hop): boolean {
  return a.from === b.from && a.act === b.act && a.object === b.object;
}

/** @returns for example `API server → kubelet node-2: Pod web-x is new` */
function hopWords(hops: readonly Hop[], text: Text, once: ReadonlySet<string>): string {
  const [first] = hops;
  if (!first) return '';
  const listeners = [...new Set(hops.map(({ to }) => placeWords(to, text, once)))];
  const others = listeners.length > 3 ? ` +${listeners.length - 2}` : '';
  const to = others === '' ? listeners.join(', ') : `${listeners.slice(0, 2).join(', ')}${others}`;
  const words = text.map.hops[first.act](neutralise(first.object).replaceAll('\n', ' '));
  return `${placeWords(first.from, text, once)} → ${to}: ${words}`;
}

/** Programs that run on only one machine, whose name can therefore be left out. */
function programsOnce({ nodes }: ClusterView): ReadonlySet<string> {
  const once = new Set<string>();
  const seen = new Set<string>();
  for (const { name } of nodes.flatMap(({ parts }) => parts)) {
    if (seen.has(name)) once.delete(name);
    else once.add(name);
    seen.add(name);
  }
  return once;
}

function placeWords(id: string, text: Text, once: ReadonlySet<string>): string {
  const slash = id.indexOf('/');
  if (slash < 0) return text.map.you;
  const program = id.slice(slash + 1);
  const name = { 'kube-apiserver': 'API server', 'kube-controller-manager': text.map.controllers }[program];
  const words = name ?? program.replace(/^kube-(?=scheduler)/, '');
  return once.has(program) ? words : `${words} ${id.slice(0, slash)}`;
}
