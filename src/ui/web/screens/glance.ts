/** A lesson in a low embed: its picture with the controls, and the last command. */
import { isSlowly } from '../../../lessons/texts/slowly.ts';
import { offeredControls } from '../../tutor/app/views/offered-controls.ts';
import { withoutColours } from '../../words/line.ts';
import type { Frame, Glance, OutputBlock } from '../frame/frame.ts';
import { pageWords } from '../words/page-words.ts';
import type { PageModel } from './parts.ts';

/** @returns the parts that differ from the whole lesson's frame. No key and no hidden prompt may leave the step */
export function glanceFrame(frame: Frame, model: PageModel): Partial<Frame> {
  const { figure, view, work } = frame;
  const drawn = figure && work?.story ? [...figure, { ...work.story, isStory: false }] : figure;
  return {
    glance: glanceOf(frame, model),
    figure: figure?.length === 0 && work ? [{ kind: 'text', text: work.text }] : drawn,
    keys: view ? ['esc'] : [],
    status: '',
    work: work && { ...work, story: undefined, verdicts: [] },
    output: undefined,
    remarks: undefined,
    prompt: undefined,
  };
}

function glanceOf({ output = [], prompt, work }: Frame, model: PageModel): Glance {
  const words = pageWords[model.state.language];
  const offer = work?.buttons.map(({ action }) => action).find((action) => action.kind === 'line');
  const last = output.findLastIndex(({ command }) => command !== undefined);
  // Before the first command, there is nothing to replay.
  const first = offer && !isSlowly(offer.line) ? offer : undefined;
  if (last < 0)
    return {
      command: first ? `$ ${first.line}` : '',
      result: offeredControls(model).length > 0 ? words.embed.invitation : '',
      button: first && { label: words.run, action: first },
    };
  const nextHop = work?.isReplaying ? work.buttons.find(({ isPrimary }) => isPrimary) : undefined;
  const stop = { label: words.stop, action: { kind: 'key', name: 'ctrl+c' } } as const;
  return {
    command: output[last]?.command ?? '',
    result: gistOf(output.slice(last)) || (prompt?.isBusy ? '…' : ''),
    button: prompt?.isBusy ? stop : (nextHop ?? (offer && { label: words.embed.next, action: offer })),
  };
}

/** A command usually ends with its result or its error. The tutor's notes are not its output. */
function gistOf(blocks: readonly OutputBlock[]): string {
  const lines = blocks
    .flatMap(({ note, text }) => (note ? [] : withoutColours(text).split('\n')))
    .filter((line) => line.trim() !== '');
  const last =
    lines
      .at(-1)
      ?.trim()
      .replace(/\s{2,}/g, '  ') ?? '';
  return lines.length > 1 ? `… ${last}` : last;
}
