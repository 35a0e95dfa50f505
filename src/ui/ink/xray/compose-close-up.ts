/** Lays out a close-up in characters: its headline, its drawing, its notes and its links. */

import type { CloseUp } from '../../pictures/close-ups/close-up.ts';
import { clip, neutralise, wrap } from '../../words/line.ts';
import { drawController } from '../close-ups/controller.ts';
import { closeUpInScene } from '../close-ups/in-scene/close-up-in-scene.ts';
import { packetBranches } from '../close-ups/in-scene/packet.ts';
import { drawKubelet } from '../close-ups/kubelet.ts';
import { hanging } from '../close-ups/shapes.ts';
import type { PaneSize } from '../pane.ts';
import type { Theme } from '../theme.ts';
import type { TabLines } from './tab-lines.ts';

/** Wider lines are hard to follow. */
const widest = 112;

export function composeCloseUp(closeUp: CloseUp, size: PaneSize, theme: Theme): TabLines {
  const { headline, notes, links } = closeUp;
  // The pane indents all lines of a tab with links, to mark the selected one.
  const indent = links.length > 0 ? '' : '  ';
  const width = Math.min(widest, size.width - 2);
  const top = [...hanging(headline, width, theme, (line) => theme.paint('bold', line)), ''];
  const remarks = notes.flatMap((note) =>
    note.health === 'off'
      ? wrap(neutralise(note.text), width).map((line) => theme.paint('dim', line))
      : hanging(note, width, theme, (line) => line),
  );
  const below = [...remarks, ...links.map(({ label }) => `→ ${neutralise(label)}`)];
  const height = size.height - top.length - below.length;
  const drawing = draw(closeUp, { width, height: height - Math.sign(below.length) }, theme);
  const spaced = [...top, ...drawing, ...(below.length > 0 && drawing.length !== height ? [''] : []), ...below];
  const lines = spaced.length > size.height ? spaced.filter((line) => line.trim() !== '') : spaced;
  return {
    lines: lines.map((line) => `${indent}${clip(line, width)}`),
    isTable: true,
    links: new Map(links.map(({ id }, at) => [lines.length - links.length + at, id])),
  };
}

/** A close-up without a way has no drawing, because its headline already says why. */
function draw(closeUp: CloseUp, room: PaneSize, theme: Theme): string[] {
  if ('way' in closeUp && !closeUp.way) return [];
  if (closeUp.of === 'kubelet') return drawKubelet(closeUp, room, theme);
  if (closeUp.of === 'controller') return drawController(closeUp, room, theme);
  if (closeUp.of === 'packet') return packetBranches(closeUp, { ...room, height: Math.max(5, room.height) }, theme);
  return closeUpInScene(closeUp, room, theme);
}
