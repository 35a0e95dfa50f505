/** Draws a command and its output on the big screen. The output comes first, then the caption; the scene has the rest. */

import { laptopPrompt } from '../../../shell/laptop/prompt/laptop-prompt.ts';
import { isTyping } from '../../tutor/app/views/key-context.ts';
import type { ViewModel } from '../../tutor/app/views/view-model.ts';
import { bigScreenLinesOf, isLiveOutput, keepsPicture } from '../../tutor/modes/talk/big-screen/big-screen-output.ts';
import { replayFillsBigScreen } from '../../tutor/modes/talk/big-screen/big-screen-view.ts';
import { sceneryOf } from '../../tutor/modes/talk/big-screen/scenery.ts';
import { createScrollback, type Scrollback } from '../../tutor/prompt/shell/scrollback.ts';
import { clip, withoutColours } from '../../words/line.ts';
import type { PaneSize } from '../pane.ts';
import { menuRows } from '../parts/completion-menu.ts';
import { sceneLabel } from '../parts/scene-label.ts';
import type { Row } from '../rows.ts';
import { senderOf } from '../scene/by-node/large/strip.ts';
import { sceneSize } from '../scene/parts/room.ts';
import type { TerminalModel } from '../terminal-model.ts';
import type { Theme } from '../theme.ts';
import { type Output, outputOf, promptRows } from '../work/output.ts';
import { freeWidth, labelMargin, ruleRow } from '../work/rule.ts';
import { inColumns } from './columns.ts';
import { beatLines, blank, sceneLines, stripLines, usualSceneRows, wholeSceneRows } from './scenery.ts';

export interface OutputScroll extends Pick<Output, 'offset'> {
  /** Rows of output on the screen. */
  readonly height: number;
  /** Rows of the last command that do not fit. */
  readonly above: number;
}

/** Nobody pages through more than this in front of an audience. */
const maxRows = 100;
/** The caption goes before the scene has fewer rows than this. */
const foldedSceneRows = 3;
/** The stage shows its nodes and the names of their pods in this many rows. */
const stageRows = 7;
/** So many commands of a step decide the size of a demo's stage. */
const comparedCommands = 8;

const failureWords = /\b(?:NotReady|\w+BackOff|Err(?:or|Image\w+)|OOMKilled|Forbidden|refused|bad address)\b/g;
const waitingWords = /\b(?:Pending|Terminating|ContainerCreating)\b/g;

/** @returns the output of the current step; all output while the speaker improvises */
function shownScrollback({ isImprovising, state, terminal }: ViewModel): Scrollback {
  const { scrollback = createScrollback() } = terminal ?? {};
  const from = isImprovising ? 0 : (state.bigScreen.firstLine ?? 0);
  // A command may have cleared the screen.
  const lines = scrollback.lines.slice(from < scrollback.lines.length ? from : 0);
  return { ...scrollback, lines: isImprovising || state.isZoomed ? lines : bigScreenLinesOf(lines) };
}

export function shellLayout(caption: readonly string[], room: PaneSize, model: TerminalModel) {
  const { isImprovising, lesson, state, terminal, theme } = model;
  const { width } = room;
  const scrollback = shownScrollback(model);
  const filter = state.find.filters.shell;
  const prompt = promptLines(room, model);
  const commands = isImprovising ? 'plain' : 'solid';
  const rowsOf = (from: number, to?: number) => {
    const rest = { ...createScrollback(), lines: scrollback.lines.slice(Math.max(0, from), to) };
    return outputOf(rest, width, maxRows, theme, '', commands).rows;
  };
  // An audience sees all that happened on another machine as one command.
  const starts = scrollback.lines.flatMap((line, index) => (String(line).startsWith(laptopPrompt) ? index : []));
  const lastRows = rowsOf(starts.at(-1) ?? 0);
  const last = lastRows.length;
  const kept = keptSceneRows(room, last, model);
  const isScripted = !isImprovising && !state.isZoomed && !replayFillsBigScreen(model);
  const isLong = isScripted && kept === 0 && last > room.height - stageRows;
  const columns = isLong
    ? inColumns(
        lastRows.map(({ text }) => withSolidTrouble(text, theme)),
        room,
        theme,
      )
    : undefined;
  if (columns) {
    const strip = stripLines(room, columns.length + 1, model);
    const lines = [...strip, ...columns, ...prompt].slice(-room.height);
    const scroll = { above: 0, height: columns.length, offset: 0 };
    return { lines, rule: undefined, scroll };
  }
  // The rule says where there is more output. A script's command needs none, and its row keeps the scene from shrinking.
  const ruleRows = Number(
    isImprovising || state.isZoomed || scrollback.offset > 0 || last > room.height - prompt.length - kept,
  );
  const shared = room.height - prompt.length - ruleRows;
  const isReading = state.isZoomed || (isImprovising && (scrollback.offset > 0 || !!filter));
  const isBetween = replayFillsBigScreen(model) || (!isImprovising && !isLong && terminal?.editor.line !== '');
  const needed = isReading ? shared : isBetween ? 0 : last;

  const told = replayFillsBigScreen(model) ? beatLines(room, model) : caption;
  const hasCaption = needed + told.length + 1 + Math.max(kept, foldedSceneRows) <= shared;
  const gap = blank(Number(shared - needed - told.length > usualSceneRows(room)));
  const words = hasCaption && told.length > 0 ? [...gap, ...told] : [];
  const free = shared - words.length;
  const spare = free - wholeSceneRows;
  // A lesson's earlier commands stay beside a whole scene. A demo's stage shrinks only for a longer output than before, so that it seldom moves.
  const earlier = () =>
    lesson?.plainSlide
      ? starts
          .slice(-comparedCommands)
          .map((from, at, some) => rowsOf(from, some[at + 1]).length)
          .filter((rows) => rows <= spare)
      : [Math.min(rowsOf(0).length, spare)];
  const wanted = isImprovising || replayFillsBigScreen(model) ? needed : Math.max(needed, ...earlier());
  const least = Number(!state.isZoomed && !isImprovising && free > foldedSceneRows);
  const sceneRows = Math.min(usualSceneRows(room), Math.max(least, isReading ? 0 : kept, free - wanted));
  // A script's long output has the screen to itself, because a folded stage says nothing to the back row.
  const isCrowded = !isImprovising && sceneRows < Math.min(wholeSceneRows, usualSceneRows(room));
  const strip = isCrowded ? stripLines(room, room.height - sceneRows, model) : [];
  const givesWay = strip.length > 0 || (isLong && sceneryOf(model).stage);
  const drawn = givesWay ? strip : sceneLines({ width, height: sceneRows }, model);
  const height = Math.max(0, free - drawn.length);
  const output = outputOf(scrollback, width, height, theme, filter, commands);
  const above = Math.max(0, last - height);
  const hasControls = isImprovising && drawn.length >= sceneSize.height;
  const rule = ruleRows > 0 ? ruleOver(output, isImprovising ? above : 0, hasControls, model) : undefined;
  const shown = output.rows.map(({ text }) => withSolidTrouble(text, theme));
  return {
    lines: [...drawn, ...words, ...(rule ? [rule.text] : []), ...shown, ...prompt],
    rule: rule && { ...rule, top: drawn.length + words.length },
    scroll: { above, height, offset: output.offset },
  };
}

/**
 * The nodes and pods stay in sight while they are the subject. With a visitor, the strip is the subject.
 * @param outputRows  of the last command
 */
function keptSceneRows(room: PaneSize, outputRows: number, model: TerminalModel): number {
  const scenery = sceneryOf(model);
  const isLive = isLiveOutput(model.terminal);
  // The lines of a demo's loop must not push its own requests out of the picture.
  if (isLive && model.lesson?.plainSlide && !model.isImprovising && scenery.stage && senderOf(scenery.stage))
    return usualSceneRows(room);
  if (!scenery.stage || senderOf(scenery.stage) || (model.isImprovising && !isLive)) return 0;
  const rows = Math.min(isLive ? wholeSceneRows : stageRows, Math.floor(room.height / 2));
  return outputRows + rows <= room.height || keepsPicture(scenery, isLive, outputRows) ? rows : 0;
}

export function withSolidTrouble(line: string, theme: Theme): string {
  // A line with colours is a command, or has its own.
  if (line !== withoutColours(line)) return line;
  return line
    .replace(failureWords, (word) => theme.paint('failure', word))
    .replace(waitingWords, (word) => theme.paint('caution', word));
}

/** The script's prompt shows only while a command is typed. */
function promptLines({ width, height }: PaneSize, model: TerminalModel): string[] {
  const { isImprovising, terminal, theme } = model;
  if (!terminal || (!isImprovising && terminal.editor.line === '')) return [];
  const short = terminal.prompt === laptopPrompt ? { ...terminal, prompt: '$ ' } : terminal;
  const half = Math.floor(height / 2);
  const menu = terminal.menu ? menuRows(terminal.menu, width, half - 1, theme).slice(0, half - 1) : [];
  return [...menu, ...promptRows(short, isTyping(model), width, half, model).map(({ text }) => text)];
}

/** Says where there is more output than the screen shows. */
function ruleOver({ hiddenColumns, offset }: Output, above: number, hasControls: boolean, model: TerminalModel): Row {
  const { isImprovising, state, text, theme } = model;
  const width = state.width - 2;
  const hint =
    above > 0 ? text.shell.above(above) : isImprovising && hiddenColumns > 0 ? text.shell.wider(hiddenColumns) : '';
  const notice = clip(offset > 0 ? `↓ ${text.present.moreOutput}` : hint, width - labelMargin);
  const right = notice === '' ? undefined : { text: theme.paint(offset > 0 ? 'warn' : 'border', notice) };
  return ruleRow({ left: hasControls ? sceneLabel(model, freeWidth(width, right)) : undefined, right }, width, theme);
}
