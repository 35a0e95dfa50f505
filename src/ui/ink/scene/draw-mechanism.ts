/** Draws a close-up or a statechart, and below it its caption and its controls. */

import { STRIP_SIGNS } from '../../../lessons/texts/strip-block.ts';
import { headlineOf, type MechanismScene } from '../../pictures/scene/scene.ts';
import { sceneWordsIn } from '../../pictures/scene/spoken-words.ts';
import { glyphs } from '../../words/health.ts';
import { cells, neutralise, wrap } from '../../words/line.ts';
import { drawChart } from '../charts/draw-chart.ts';
import { closeUpInScene } from '../close-ups/in-scene/close-up-in-scene.ts';
import { button, joined, type Row, rowsFrom, toHeight } from '../rows.ts';
import { healthStyle, type Theme } from '../theme.ts';
import { moveRow } from './move-row.ts';
import { controlsRow } from './parts/controls.ts';
import { notesInRow } from './parts/notes.ts';
import { asManyAsFit, type Phrase, paintPhrase, span } from './parts/phrase.ts';
import { type SceneRoom, sceneSize } from './parts/room.ts';
import { visitStyles } from './parts/visitor.ts';

const stripLength = 8;

/** @returns the rows of the room, of which the last has the controls if there may be any. None if the room is too small for the drawing and its caption */
export function drawMechanism(scene: MechanismScene, { controls, height, theme, width }: SceneRoom): Row[] {
  if (height < sceneSize.height || width < sceneSize.width) return [];
  const last = controls && height > sceneSize.height ? [controlsRow(controls, width, theme)] : [];
  const captionHeight = height - last.length > sceneSize.height ? 2 : 1;
  const room = { width, height: height - last.length - captionHeight };
  const lines =
    scene.kind === 'chart'
      ? drawChart(scene.chart, width, room.height, theme)
      : closeUpInScene(scene.closeUp, room, theme);
  const headline = asManyAsFit([headlinePhrase(scene)], width);
  const caption =
    captionHeight > 1 && !scene.replayed
      ? [paintPhrase(headline, theme), ...mechanismCaption(scene, width, theme)]
      : mechanismCaption(scene, width, theme, headline);
  // A sentence of two rows takes one from the smallest drawing.
  const below = toHeight(caption, Math.max(captionHeight, caption.length));
  return [...toHeight(rowsFrom(lines), height - last.length - below.length), ...below, ...last];
}

/** The sentence of `slowly`, the thing that a touch has sent, or else a row with the notes and the visitors. @param last  is added to that row if it fits */
export function mechanismCaption(scene: MechanismScene, width: number, theme: Theme, last: Phrase = []): Row[] {
  if (scene.replayed) return replayRows(scene.replayed, width, theme);
  const move = scene.moving && scene.kind === 'closeUp' && scene.closeUp.move && moveRow(scene.closeUp.move, theme);
  if (move && cells(move.text) <= width) return [move];
  return [paintPhrase(asManyAsFit([notesInRow(scene, width), visitorsPhrase(scene), last], width), theme)];
}

export function headlinePhrase(scene: MechanismScene): Phrase {
  const { health, text } = headlineOf(scene);
  return [span(glyphs[health], healthStyle[health]), span(` ${text}`)];
}

function visitorsPhrase(scene: MechanismScene): Phrase {
  const strip = scene.visits.slice(-stripLength).map((visit) => span(STRIP_SIGNS[visit], visitStyles[visit]));
  return strip.length === 0 ? [] : [span(`${sceneWordsIn[scene.language].visitors} `, 'dim'), ...strip];
}

/** `← 3/6 → cp-2 asks for votes in term 4` */
function replayRows(
  { count, index, sentence }: NonNullable<MechanismScene['replayed']>,
  width: number,
  theme: Theme,
): Row[] {
  const arrow = (sign: string, how: string, leadsOn: boolean) =>
    button(theme.paint(leadsOn ? 'accent' : 'dim', sign), { kind: 'command', command: 'stepReplay', how });
  const place = ` ${index + 1}/${count} `;
  const controls = [
    arrow('←', 'left', index > 0),
    theme.paint('accent', place),
    arrow('→', 'right', index < count - 1),
  ];
  const indent = cells(`←${place}→ `);
  return wrap(neutralise(sentence), width - indent).map((line, row) =>
    joined(...(row === 0 ? [...controls, ' '] : [' '.repeat(indent)]), theme.paint('bold', line)),
  );
}
