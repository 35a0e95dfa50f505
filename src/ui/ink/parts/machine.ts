/** Draws one machine from the inside: its process tree and all its pods. */

import type { NodeView } from '../../tutor/cluster/parts-view.ts';
import { stateIn } from '../../tutor/cluster/state-words.ts';
import { glyphs, isPlain } from '../../tutor/health.ts';
import { linkTroubles } from '../../tutor/panorama/link-faults.ts';
import { lifecycleOf } from '../../tutor/panorama/tiles.ts';
import { Canvas } from '../canvas.ts';
import type { DrawnPanorama } from '../panorama/draw-panorama.ts';
import { podSign } from '../panorama/labels.ts';
import { type MapItem, mark } from '../panorama/sketch.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { healthStyle, type Style } from '../theme.ts';

/** Minimum width to show processes and pods side by side. */
const twoColumns = 70;

interface Entry {
  readonly id: string | undefined;
  readonly indent: number;
  readonly sign: string;
  readonly name: string;
  readonly state: string;
  readonly style: Style | undefined;
  readonly isWell: boolean;
}

export function drawMachine(
  { cluster, text, theme }: Pick<TerminalModel, 'cluster' | 'text' | 'theme'>,
  node: NodeView,
  { width, height, marked }: { readonly width: number; readonly height: number; readonly marked: string },
): DrawnPanorama {
  const view = cluster.cluster();
  const canvas = new Canvas(width, height);
  const style = healthStyle[node.health];
  canvas.frame(0, 0, width, height, node.health === 'good' ? 'border' : style);
  const title = ` ${glyphs[node.health]} ${node.name} ${stateIn(text, node.state)} `;
  const items: MapItem[] = [{ id: `node/${node.name}`, x: 1, y: 0, width: canvas.write(1, 0, title, 'bold') }];
  const faults = linkTroubles(view, node.name, text);
  for (const [row, words] of faults.entries()) canvas.write(2, 1 + row, `✗ ${words}`, 'bad');

  const list = (heading: string, entries: readonly Entry[], x: number, y: number, room: number, rows: number) => {
    canvas.write(x, y, heading, 'heading', room);
    const shown = entries.length < rows ? entries : entries.slice(0, Math.max(0, rows - 2));
    for (const [index, { id, indent, isWell, name, sign, state, style: own }] of shown.entries()) {
      const [left, row] = [x + indent + 2, y + 1 + index];
      canvas.put(x + indent, row, sign, own);
      const used = canvas.write(left, row, shorten(name, Math.max(8, x + room - left - state.length - 1)));
      canvas.write(left + used + 1, row, state, isWell ? 'dim' : own, x + room - left - used - 1);
      if (id !== undefined) items.push({ id, x, y: row, width: room });
    }
    if (shown.length < entries.length)
      canvas.write(x, y + rows - 1, text.cluster.more(entries.length - shown.length), 'dim', room);
  };
  const processes = cluster.processes(node.name).map(
    ({ depth, health, id, name, state }): Entry => ({
      id: node.parts.some((part) => part.id === id) ? id : undefined,
      indent: 2 * depth,
      sign: glyphs[health],
      name,
      state: stateIn(text, state),
      style: healthStyle[health],
      isWell: isPlain(health),
    }),
  );
  const pods = view.pods
    .filter((pod) => pod.node === node.name)
    .map((pod): Entry => {
      const { health, name, namespace, ready, restarts, state } = pod;
      const [sign, own] = podSign({ health, lifecycle: lifecycleOf(pod) });
      const words = `${ready} ${state}${restarts > 0 ? ` ↺${restarts}` : ''}`;
      return {
        id: `pod/${namespace}/${name}`,
        indent: 0,
        sign,
        name,
        state: words,
        style: own,
        isWell: isPlain(health),
      };
    });
  const top = 1 + faults.length;
  const rows = height - top - 1;
  const hasColumns = width >= twoColumns;
  const half = hasColumns ? Math.floor(width * 0.44) : width - 4;
  const upper = hasColumns ? rows : Math.ceil(rows / 2);
  list(text.map.processes(processes.length), processes, 2, top, half, upper);
  if (hasColumns) list(text.cluster.pods(pods.length), pods, half + 3, top, width - half - 5, rows);
  else list(text.cluster.pods(pods.length), pods, 2, top + upper, half, rows - upper);
  mark(canvas, items, marked, theme);
  return { lines: canvas.rows(theme), items };
}

/** Shortens a name in the middle (`web-7d…abcde`), because its end distinguishes the replicas. */
function shorten(name: string, width: number): string {
  const tail = Math.min(5, Math.floor((width - 1) / 2));
  return name.length <= width ? name : `${name.slice(0, width - 1 - tail)}…${name.slice(-tail)}`;
}
