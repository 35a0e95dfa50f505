/** Draws a node's conditions, lease and resources, then its pods. */
import { cells, neutralise, toWidth } from '../../../tutor/line.ts';
import type { Text } from '../../../tutor/text/en.ts';
import type { NodeTab, ResourceShare } from '../../../tutor/xray/node.ts';
import type { Theme } from '../../theme.ts';
import { formatDuration } from './format-duration.ts';
import { rows } from './rows.ts';
import type { TabLines } from './tab-lines.ts';

/** The node controller marks a node as unreachable when its lease is older than this. */
export const oldLeaseUs = 40_000_000;
const barWidth = 14;

export function composeNode(tab: NodeTab, theme: Theme, text: Text): TabLines {
  const words = text.xray.node;
  const out = rows();
  for (const { type, status, isGood, reason, message, forUs } of tab.conditions) {
    const health = isGood ? 'good' : status === 'Unknown' ? 'unknown' : 'broken';
    const since = forUs === undefined ? '' : theme.paint('dim', `  ${words.since(formatDuration(forUs))}`);
    out.add(
      `${theme.state(health, toWidth(`${type}=${status}`, 22))} ${neutralise(isGood ? reason : `${reason}: ${message}`)}${since}`,
    );
  }
  const { leaseRenewedUs: renewed } = tab;
  const isOld = renewed === undefined || renewed > oldLeaseUs;
  out.add(
    theme.state(
      isOld ? 'broken' : 'good',
      renewed === undefined ? words.noLease : words.lease(formatDuration(renewed)),
    ),
  );
  for (const taint of tab.taints) out.add(theme.state('warning', words.taint(neutralise(taint))));
  out.add('');
  out.add(theme.paint('heading', words.requested));
  for (const share of tab.resources) out.add(shareLine(share, theme));
  out.add('');
  out.add(theme.paint('heading', text.cluster.pods(tab.pods.length)));
  const nameWidth = Math.max(0, ...tab.pods.map(({ id }) => cells(neutralise(id))));
  for (const { id, health, state, ready, restarts, cpu, memory } of tab.pods) {
    const again = restarts > 0 ? `  ${words.restarts(restarts)}` : '';
    out.add(
      `${toWidth(neutralise(id), nameWidth)}  ${theme.state(health, state)} ${ready}${again}  ${theme.paint('dim', `cpu ${cpu}  memory ${memory}`)}`,
      id,
    );
  }
  return out;
}

/** `cpu  ████░░░░░░  1250m / 4` */
function shareLine({ name, requested, allocatable, share }: ResourceShare, theme: Theme): string {
  const filled = Math.max(0, Math.min(barWidth, Math.round(share * barWidth)));
  const style = share > 1 ? 'bad' : share > 0.85 ? 'warn' : 'good';
  const bar = `${theme.paint(style, '█'.repeat(filled))}${theme.paint('dim', '░'.repeat(barWidth - filled))}`;
  return `${toWidth(name, 18)} ${bar} ${String(Math.round(share * 100)).padStart(3)} %  ${requested} / ${allocatable}`;
}
