/** Draws a title slide: the scene, and below it the heading in large letters, the text and the speaker, centred. */
import { cells, neutralise, withoutColours, wrap } from '../../tutor/line.ts';
import { composeMarkdown, inlineLines } from '../../tutor/medium/markdown-lines.ts';
import type { StageBody } from '../../tutor/present/stage-view.ts';
import { titleLetters } from '../parts/big-letters.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { blank, sceneLines, usualSceneRows, wholeSceneRows } from './scenery.ts';

const widestText = 76;

/**
 * @param top  the row where the scene begins on other slides
 * @returns undefined if large letters do not fit
 */
export function titleLines(
  headline: string,
  { speaker, text }: Extract<StageBody, { layout: 'title' }>,
  top: number,
  model: TerminalModel,
): string[] | undefined {
  const { state, theme } = model;
  const [width, height] = [state.width - 2, state.height - 1];
  const words = [
    composeMarkdown(text, Math.min(widestText, width), theme),
    speaker ? wrap(neutralise(speaker), width).map((line) => theme.paint('bold', line)) : [],
  ].flatMap((lines) => (lines.length > 0 ? ['', ...lines] : []));
  const heading = withoutColours(inlineLines(headline, 1_000, theme).join(' '));
  const lettersBeside = (sceneRows: number) =>
    titleLetters(heading, width, height - words.length - sceneRows - 1, theme.isAscii);
  const letters = lettersBeside(wholeSceneRows) ?? lettersBeside(1);
  if (!letters) return undefined;
  const slide = [...letters.map((line) => theme.paint('accent', line)), ...words].map(
    (line) => ' '.repeat(Math.max(0, Math.floor((width - cells(line)) / 2))) + line,
  );
  const free = height - slide.length - 1;
  const above = Math.max(0, Math.min(top, free - wholeSceneRows));
  const rows = Math.min(free - above, usualSceneRows({ width, height: height - top }));
  const drawn = [...blank(above), ...sceneLines({ width, height: rows }, model)];
  return [...drawn, ...blank(Math.ceil((height - drawn.length - slide.length) / 2)), ...slide];
}
