/** The big screen of a talk: on the projector, on a follower's phone, and the speaker's notes. */

import { laptopPrompt } from '../../../shell/laptop/prompt/laptop-prompt.ts';
import type { Language } from '../../../sim/lib/language.ts';
import type { PictureControl } from '../../pictures/controls/control.ts';
import { describeScene } from '../../pictures/scene/describe-scene.ts';
import { textFor } from '../../tutor/app/text/text.ts';
import { offeredControls } from '../../tutor/app/views/offered-controls.ts';
import { isLiveOutput } from '../../tutor/modes/talk/big-screen/big-screen-output.ts';
import type { VoteOption } from '../../tutor/modes/talk/big-screen/big-screen-state.ts';
import { type BigScreenBody, bigScreenViewOf } from '../../tutor/modes/talk/big-screen/big-screen-view.ts';
import { runningPaneOf, runningRowsOf } from '../../tutor/modes/talk/big-screen/running-pane.ts';
import { type Scenery, sceneryOf } from '../../tutor/modes/talk/big-screen/scenery.ts';
import type { Presentation } from '../../tutor/modes/talk/notes/board.ts';
import { notesClock } from '../../tutor/modes/talk/notes/notes-clock.ts';
import type { ShellPane } from '../../tutor/prompt/shell/shell-pane.ts';
import { drawStrip } from '../drawing/by-node/draw-by-node.ts';
import type { Button, PageAction } from '../frame/controls.ts';
import type { Block, Frame, Option, RunningPane, Sheet, Talk, Verdict } from '../frame/frame.ts';
import { element, inlineOf, type Rich, richOf } from '../frame/rich.ts';
import { pageWords } from '../words/page-words.ts';
import { sceneBlocks, stageBlocks } from './figure.ts';
import { longOutputOf } from './long-output.ts';
import { viewBesideShell } from './pane/pane.ts';
import { commandButton, type PageModel, widePixels } from './parts.ts';
import { blocksOf, outputOf, promptOf } from './shell.ts';

/** The light border that scanners need to find a QR code, in modules. */
const margin = 3;
/** The strip is laid out for this width, and then scaled to its place. */
const stripWidth = 720;

export function talkOf(model: PageModel, shell: ShellPane | undefined): Partial<Frame> {
  const { state, text } = model;
  const { body, headline, isPaused, isWaiting, part, progress, running, verdict } = bigScreenViewOf(model);
  const { layout } = body;
  const hasShell = layout === 'command' || layout === 'improvise';
  const view = viewBesideShell(model);
  const scenery = sceneryOf(model);
  const isLive = isLiveOutput(shell?.terminal);
  const output = hasShell ? outputOf(model, layout === 'command' ? state.bigScreen.firstLine : 0) : undefined;
  const long = output && layout === 'command' && !view ? longOutputOf(output, scenery, isLive) : undefined;
  const figure = () =>
    long || 'isAlone' in body ? stripBlocks(scenery) : figureFor(layout, scenery, model, offeredControls(model));
  return {
    talk: {
      layout: view && !hasShell ? 'scene' : layout,
      headline: inlineOf(headline),
      ...contentOf(body, model),
      ...(verdict && { outcome: { answer: inlineOf(verdict.answer), count: verdict.count } }),
      remark: isPaused ? text.present.paused : undefined,
      isLive,
      running: paneOf(runningPaneOf(running, runningRowsOf(layout)), layout, model, layout !== 'improvise'),
      longOutput: long?.grid,
      speaker: { part: part?.title.replaceAll('`', '') ?? '', progress, isWaiting, buttons: buttonsOf(model) },
    },
    view,
    figure: view ? undefined : figure(),
    output: long?.blocks ?? output,
    prompt: hasShell && shell ? promptOf(shell, model) : undefined,
  };
}

/** @returns undefined unless this is a follower who watches the speaker */
export function followedTalkOf(model: PageModel): Partial<Frame> | undefined {
  const beat = model.follower?.watched();
  if (!beat) return undefined;
  const { headline, layout, options, output, scenery, text, vote } = beat;
  const words = pageWords[model.state.language].vote;
  const [right, all] = [countOf(options.filter(({ isRight }) => isRight)), countOf(options)];
  const isRight = options.find(({ id }) => id === vote)?.isRight;
  const own: Verdict = isRight
    ? { tone: 'right', text: [`✓ ${words.right}`] }
    : { tone: 'wrong', text: [`✗ ${words.wrong}`] };
  const count = all > 0 ? model.text.present.howManyRight(right, all) : '';
  const room: Verdict[] = layout === 'answer' && all > 0 ? [{ tone: 'hint', text: [count] }] : [];
  const answer = layout === 'answer' ? undefined : options.find((option) => option.isRight);
  return {
    talk: {
      layout,
      headline: inlineOf(headline),
      text: captionOf(text),
      options: optionsOf(answer ? [] : options, vote, (option) => ({ kind: 'guess', option })),
      verdicts: [...(isRight === undefined ? [] : [own]), ...room],
      outcome: answer && { answer: inlineOf(answer.text), count },
      running: paneOf(beat.running ?? [], layout, model, false),
      remark: beat.isPaused ? model.text.present.paused : undefined,
    },
    figure: figureFor(layout, scenery, model),
    output: output.length > 0 ? blocksOf(output.map(withWholePrompt), '') : undefined,
  };
}

/** The room shortens the speaker's prompt, by which `blocksOf` finds a command. */
function withWholePrompt(line: string): string {
  return line.startsWith('$ ') ? laptopPrompt + line.slice(2) : line;
}

function paneOf(
  commands: RunningPane['commands'],
  layout: BigScreenBody['layout'],
  { text: { present } }: PageModel,
  hasKey: boolean,
): RunningPane | undefined {
  if (commands.length === 0) return undefined;
  const hint = hasKey ? present.endsRunning : undefined;
  return { name: present.secondTerminal, commands, hint, isFolded: runningRowsOf(layout) === 1 };
}

function figureFor(
  layout: BigScreenBody['layout'],
  { scene, stage }: Scenery,
  model: PageModel,
  controls: readonly PictureControl[] = [],
): Block[] {
  if (layout === 'black' || layout === 'link') return [];
  if (layout === 'slide' || (layout === 'vote' && model.pixels >= widePixels)) return stripBlocks({ stage });
  if (!stage) return scene ? sceneBlocks(model, scene, { controls }) : [];
  return stageBlocks(model, layout === 'scene' || layout === 'command' ? stage : { ...stage, closeUp: undefined });
}

/** What stays of a picture that gives way. */
function stripBlocks({ stage }: Scenery): Block[] {
  const strip = stage && drawStrip(stage, stripWidth);
  return strip ? [{ kind: 'drawing', drawing: { ...strip, description: describeScene(stage).join(' ') } }] : [];
}

function contentOf(
  body: BigScreenBody,
  { text: { present } }: PageModel,
): Pick<Talk, 'code' | 'options' | 'text' | 'verdicts'> {
  const signed = (speaker: string | undefined) => (speaker ? [element('address', speaker)] : []);
  switch (body.layout) {
    case 'title':
      return { text: [...captionOf(body.text), ...signed(body.speaker)] };
    case 'scene':
    case 'slide':
    case 'table':
    case 'command':
      return { text: captionOf(body.text) };
    case 'vote':
      return {
        text: captionOf(body.text),
        options: optionsOf(body.options, undefined, (_, how) => ({ kind: 'command', command: 'vote', how })),
      };
    case 'answer':
      return {
        text: [],
        options: optionsOf(body.options),
        verdicts: body.verdict === '' ? [] : [{ tone: 'hint', text: inlineOf(body.verdict) }],
      };
    case 'parts':
      return {
        text: [],
        options: body.parts.map((title, index) => ({
          sign: index === body.current ? '●' : String(index + 1),
          text: inlineOf(title),
          state: index === body.marked ? 'chosen' : 'open',
          action: { kind: 'command', command: 'goToPart', argument: String(index + 1) },
        })),
      };
    case 'link': {
      const { code, command = 'npx k8s-descompuesto', followers, link, otherLinks = [], title } = body.slide;
      const modules = code.flatMap((row, y) =>
        row.map((isDark, x) => (isDark ? `M${x + margin} ${y + margin}h1v1h-1z` : '')),
      );
      return {
        text: [
          ...captionOf(title ?? ''),
          element('p', element('strong', link)),
          ...(otherLinks.length > 0
            ? [element('p', element('small', [present.otherAddresses, ...otherLinks].join(' ')))]
            : []),
          element('p', followers === undefined ? element('code', command) : present.followers(followers)),
          ...captionOf(body.encore ?? ''),
          ...signed(body.speaker),
        ],
        code: { size: code.length + 2 * margin, path: modules.join('') },
      };
    }
    default:
      return { text: [] };
  }
}

/** Nobody in the room can follow a link or tap on code. */
function captionOf(markdown: string): Rich[] {
  const inert = (node: Rich): Rich => {
    if (typeof node === 'string') return node;
    if ('command' in node) return element('pre', node.command);
    const { attributes, children, image, tag } = node;
    return tag === 'a'
      ? element('span', ...children)
      : { tag, children: children.map(inert), ...(attributes && { attributes }), ...(image && { image }) };
  };
  return richOf(markdown).map(inert);
}

function countOf(options: readonly VoteOption[]): number {
  return options.reduce((sum, { votes }) => sum + votes, 0);
}

/** @param chosen  a follower's own vote */
function optionsOf(
  options: readonly VoteOption[],
  chosen?: string,
  voteFor?: (id: string, digit: string) => PageAction,
): Option[] {
  return options.map(({ id, isRight, text, votes }, index) => {
    const digit = String(index + 1);
    const isOpen = isRight === undefined;
    const state = isRight ? 'right' : id !== chosen ? 'open' : isOpen ? 'chosen' : 'wrong';
    return {
      sign: isRight ? '✓' : isOpen ? digit : '✗',
      text: inlineOf(text),
      state,
      votes: countOf(options) > 0 ? votes : undefined,
      action: isOpen ? voteFor?.(id, digit) : undefined,
    };
  });
}

/** While the cluster starts there is no beat to go to. */
function buttonsOf({ isImprovising, isLoading, state, text: { keys, present } }: PageModel): Button[] {
  if (isLoading) return [];
  const forward = isImprovising ? pageWords[state.language].toScript : keys.beatForward;
  return [
    ...(state.bigScreen.parts ? [commandButton('parts', present.parts)] : []),
    commandButton('beatBack', keys.beatBack),
    { ...commandButton('beatForward', forward), isPrimary: true },
  ];
}

/** The speaker's second window. */
export function notesOf(board: Presentation | undefined, nowMs: number, language: Language): Sheet {
  const text = textFor(language);
  const { present } = text;
  if (!board)
    return { id: 'notes', title: present.notes, blocks: [{ kind: 'text', text: [pageWords[language].noTalk] }] };
  const clock = notesClock(board, nowMs, text.present).map((line) => line.map((piece) => piece.text).join(''));
  const content = [
    ...richOf(board.notes || present.noNotes),
    element('h2', present.next),
    element('p', board.next),
    element('h2', present.clock),
    element('ul', ...clock.map((line) => element('li', line))),
  ];
  return {
    id: 'notes',
    title: `${present.notes}: ${board.title}`,
    remark: `${present.step(board.step + 1, board.stepCount)} · ${present.beat(board.beat + 1, board.beatCount)}`,
    blocks: [{ kind: 'text', text: content }],
  };
}
