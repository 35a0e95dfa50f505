/** Lays out the projector of a talk: the headline, the scene below it, what the beat adds, and a line with the progress. */

import type { Action } from '../../tutor/app/views/action.ts';
import { type BigScreenView, bigScreenViewOf } from '../../tutor/modes/talk/big-screen/big-screen-view.ts';
import { sceneryOf } from '../../tutor/modes/talk/big-screen/scenery.ts';
import type { PaneSize } from '../pane.ts';
import { composeLastSlide } from '../parts/last-slide.ts';
import { clickAt, type Row } from '../rows.ts';
import { sceneSize } from '../scene/parts/room.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { captionPages, hasTable } from './caption.ts';
import { bigScreenFooter, headlineLines } from './edges.ts';
import { answerLines, verdictLines, voteLines } from './options.ts';
import { partLines } from './part-list.ts';
import { runningLines } from './running.ts';
import { belowScene, belowStrip, blank, stripLines } from './scenery.ts';
import { type OutputScroll, shellLayout } from './shell.ts';
import { slideLines } from './slide.ts';
import { titleLines } from './title.ts';

export interface BigScreen {
  /** As many as the screen has rows. */
  readonly lines: readonly string[];
  readonly scroll: OutputScroll;
  /** The rule above the output, which may have the scene's controls. */
  readonly rule?: (Row & { readonly top: number }) | undefined;
}

const noOutput: OutputScroll = { above: 0, height: 0, offset: 0 };

export function bigScreenOf(model: TerminalModel): BigScreen {
  const view = bigScreenViewOf(model);
  const { lines, rule, scroll } = layOut(view, model);
  const running = runningLines(view, model).map(indented);
  const above = Array.from({ length: model.state.height - 1 - running.length }, (_, row) => lines[row] ?? '');
  return { lines: [...above, ...running, bigScreenFooter(model).text], rule, scroll };
}

/** Only the scene's controls answer a click, because a speaker's stray click must not change the cluster. */
export function bigScreenClick(model: TerminalModel, row: number, column: number): Action | undefined {
  const { rule } = bigScreenOf(model);
  return rule?.top === row ? clickAt(rule, column - 1) : undefined;
}

/** @returns an entry for each page of the caption. There are several only on a screen that is smaller than a projector's */
export function bigScreenPages(model: TerminalModel): number[] {
  const view = bigScreenViewOf(model);
  const { layout } = view.body;
  return layout === 'command' ? [0] : pagesOf(view, roomBelow(headOf(view, model), view, model), model).map(() => 0);
}

/** A verdict takes the gap below the headline. */
function headOf({ headline, verdict }: BigScreenView, model: TerminalModel): string[] {
  const head = headlineLines(headline, model);
  if (!verdict) return head;
  return [...(head.at(-1) === '' ? head.slice(0, -1) : head), ...verdictLines(verdict, model.state.width, model.theme)];
}

function roomBelow(head: readonly string[], view: BigScreenView, model: TerminalModel): PaneSize {
  const { height, width } = model.state;
  return { width: width - 2, height: height - 1 - head.length - runningLines(view, model).length };
}

function pagesOf({ body }: BigScreenView, room: PaneSize, { theme }: TerminalModel): string[][] {
  const pages = captionPages('text' in body ? body.text : '', room, theme);
  if (body.layout !== 'vote') return pages;
  const fits = (pages.at(-1)?.length ?? 0) + 1 + 2 * body.options.length <= room.height;
  return fits || pages[0]?.length === 0 ? pages : [...pages, []];
}

function layOut(view: BigScreenView, model: TerminalModel): BigScreen {
  const { body, headline } = view;
  const { state, text, theme } = model;
  const head = headOf(view, model);
  const room = roomBelow(head, view, model);
  const pages = pagesOf(view, room, model);
  const caption = pages[Math.min(state.reading.page, pages.length - 1)] ?? [];
  const whole = (lines: readonly string[]) => ({ lines, scroll: noOutput });
  const headed = (lines: readonly string[]) => whole([...head, ...lines.map(indented)]);
  const alone = (lines: readonly string[]) => headed(belowStrip(lines, room, model));
  const withShell = (top: readonly string[], words: readonly string[]) => {
    const { lines, rule, scroll } = shellLayout(words, roomBelow(top, view, model), model);
    return { lines: [...top, ...lines.map(indented)], rule: rule && { ...rule, top: top.length + rule.top }, scroll };
  };
  if (state.isZoomed && 'text' in body) return withShell([], []);
  switch (body.layout) {
    case 'black':
      return whole([]);
    case 'link': {
      const strip = stripLines({ ...room, height: 1 }, Number(state.height <= 20), model).map(indented);
      const height = state.height - 1 - strip.length;
      return whole([
        ...strip,
        ...composeLastSlide({ ...body.slide, ...body, headline }, state.width, height, theme, text),
      ]);
    }
    case 'parts':
      return alone(partLines(body, room, theme));
    case 'improvise': {
      const below = withShell(head, []);
      return below.scroll.above > 0 ? withShell([], []) : below;
    }
    case 'command':
      return withShell(head, pages.length === 1 ? caption : []);
    case 'vote':
      if (state.reading.page < pages.length - 1) break;
      return alone(voteLines(caption, body.options, room, theme));
    case 'answer':
      // A lesson's scene is the evidence for its answer. The stage would only draw the eye away from it.
      if (sceneryOf(model).stage) return alone(answerLines(body, room, theme));
      return headed(
        belowScene(answerLines(body, { ...room, height: room.height - sceneSize.height - 1 }, theme), room, model),
      );
    case 'table':
      if (hasTable(body.text)) return alone(caption);
      break;
    case 'slide':
      return alone(slideLines(caption, room, theme));
    case 'title': {
      const slide = pages.length === 1 ? titleLines(headline, body, room, theme) : undefined;
      if (slide) return whole([...blank(head.length), ...belowStrip(slide, room, model).map(indented)]);
      if (body.isAlone) return alone(slideLines(caption, room, theme));
    }
  }
  return headed(belowScene(caption, room, model));
}

function indented(line: string): string {
  return ` ${line}`;
}
