/** The shell's output, and the place above the prompt in which the tutor speaks. */
import { memo, useLayoutEffect, useRef } from 'react';
import { type EventRow, withEventRows } from '../../frame/event-rows.ts';
import type { OutputBlock } from '../../frame/frame.ts';
import { textOf } from '../../frame/rich.ts';
import { withWholeFlags } from './flags.tsx';
import { useWords } from './host.ts';
import { coloured, VerdictView } from './text.tsx';
import { useWholeLines } from './use-whole-lines.ts';

/** The style sheet keeps the pane at its end, where `scrollTop` is 0, while output arrives. */
export const Output = memo(function Output({
  blocks = [],
  isOnStage = false,
  isFromStart = false,
}: {
  readonly blocks: readonly OutputBlock[] | undefined;
  readonly isOnStage?: boolean;
  readonly isFromStart?: boolean;
}) {
  const words = useWords();
  const pane = useRef<HTMLDivElement>(null);
  useWholeLines(pane);
  const count = blocks.length;
  useLayoutEffect(() => {
    if (count > 0) pane.current?.scrollTo(0, 0);
  }, [count]);
  // On the stage, the shell is as high as the last command and what followed it.
  useLayoutEffect(() => {
    if (!isOnStage) return;
    const printed = pane.current?.firstElementChild;
    const command = blocks.findLastIndex((block) => block.command !== undefined);
    const top = printed?.children[Math.max(0, command)]?.getBoundingClientRect().top;
    const height = printed && top !== undefined ? printed.getBoundingClientRect().bottom - top : 0;
    pane.current?.parentElement?.style.setProperty('--latest', `${height}px`);
  }, [blocks, isOnStage]);
  // An audience reads a long output from its beginning.
  useLayoutEffect(() => {
    const last = pane.current?.querySelector('.printed:last-child');
    if (pane.current && last && isFromStart && blocks.length > 0)
      pane.current.scrollTo(0, Math.min(0, pane.current.clientHeight - last.clientHeight - 20));
  }, [blocks, isFromStart]);
  return (
    <div ref={pane} className="output" role="log" aria-label={words.output} tabIndex={0}>
      <div>
        {blocks.map((block, index) => (
          <Printed key={index} {...block} />
        ))}
      </div>
    </div>
  );
});

/**
 * The box is always there, so that a screen reader announces what comes into it. A new remark is read from its beginning.
 * @param isStory  the last remark is the sentence of a hop, which matters more than the heading before it
 */
export function Remarks({ blocks, isStory }: { readonly blocks: readonly OutputBlock[]; readonly isStory: boolean }) {
  const box = useRef<HTMLDivElement>(null);
  useWholeLines(box);
  const said = useRef<readonly string[]>([]);
  useLayoutEffect(() => {
    const texts = blocks.map(({ note }) => textOf(note?.text ?? []));
    const isNew = (text: string) => !said.current.includes(text);
    const shown = box.current?.children[isStory ? texts.findLastIndex(isNew) : texts.findIndex(isNew)];
    said.current = texts;
    if (box.current && shown)
      box.current.scrollBy(0, shown.getBoundingClientRect().top - box.current.getBoundingClientRect().top - 4);
  }, [blocks, isStory]);
  return (
    <div ref={box} className="remarks" role="status" tabIndex={blocks.length > 0 ? 0 : undefined}>
      {blocks.map((block, index) => (
        <Printed key={index} {...block} />
      ))}
    </div>
  );
}

const Printed = memo(function Printed({ command, isDetail, isNews, isTable, note, text }: OutputBlock) {
  const parts = isNews ? text.split('\n') : isTable ? withEventRows(text) : undefined;
  return (
    <div className={isNews ? 'printed news' : 'printed'}>
      {note && <VerdictView {...note} />}
      {command && <pre className="typed">{withWholeFlags(command)}</pre>}
      {isDetail &&
        text.split('\n').map((line, index) => (
          <pre key={index} className="detail">
            {coloured(line)}
          </pre>
        ))}
      {text !== '' && !isDetail && (
        <pre className={isTable ? 'table' : undefined} tabIndex={isTable ? 0 : undefined}>
          {parts?.map((part, index) => <TablePart key={index} part={part} />) ?? coloured(text)}
        </pre>
      )}
    </div>
  );
});

function TablePart({ part }: { readonly part: EventRow | string }) {
  if (typeof part === 'string') return <div>{coloured(`${part}\n`)}</div>;
  return (
    <div className={part.message === '' ? 'event-row event-header' : 'event-row'}>
      <span>{coloured(part.columns)}</span>
      <span>{coloured(part.message)}</span>
    </div>
  );
}
