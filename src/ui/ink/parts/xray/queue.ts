/** Draws the work queues of a component, failing items first. */

import type { QueueItem, QueuesView } from '../../../../sim/cluster/observe/queues.ts';
import type { Health } from '../../../tutor/health.ts';
import { neutralise, toWidth } from '../../../tutor/line.ts';
import type { Text } from '../../../tutor/text/en.ts';
import type { Theme } from '../../theme.ts';
import { formatDuration } from './format-duration.ts';
import { rows } from './rows.ts';
import type { TabLines } from './tab-lines.ts';

export const healthOf: Readonly<Record<QueueItem['state'], Health>> = {
  retrying: 'broken',
  unschedulable: 'broken',
  blocked: 'warning',
  working: 'working',
  waiting: 'working',
  again: 'off',
};

export function composeQueue({ items, idle, atUs }: QueuesView, theme: Theme, text: Text): TabLines {
  const words = text.xray.queue;
  const out = rows();
  const queueWidth = Math.min(24, Math.max(0, ...items.map(({ queue }) => queue.length)));
  if (items.length === 0) out.add(theme.state('good', words.empty));
  for (const { queue, key, state, dueUs, failures, error, opens } of items) {
    const due = dueUs === undefined ? '' : ` ${words.due(formatDuration(Math.max(0, dueUs - atUs)))}`;
    const times = failures > 0 ? ` · ${words.failures(failures)}` : '';
    out.add(
      `${theme.state(healthOf[state], toWidth(words.states[state], words.stateWidth))} ${theme.paint('dim', toWidth(queue, queueWidth))} ${neutralise(key)}${theme.paint('dim', `${due}${times}`)}`,
      opens === '' ? undefined : opens,
    );
    if (error !== '') out.add(`     ${theme.paint('bad', neutralise(error).replaceAll('\n', ' '))}`);
  }
  if (idle.length > 0) {
    out.add('');
    out.add(theme.paint('dim', words.idle(idle.map((name) => name.replace(/-controller$/, '')).join(', '))));
  }
  return out;
}
