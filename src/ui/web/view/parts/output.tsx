/** The shell's output, with the tutor's notes between the commands. */
import { memo, useLayoutEffect, useRef } from 'react';
import { type EventRow, withEventRows } from '../../frame/event-rows.ts';
import type { OutputBlock } from '../../frame/frame.ts';
import { withWholeFlags } from './flags.tsx';
import { useWords } from './host.ts';
import { coloured, VerdictView } from './text.tsx';
import { useWholeLines } from './use-whole-lines.ts';

/** The style sheet keeps the pane at its end, where `scrollTop` is 0, while output arrives. */
export const Output = memo(function Output({
  blocks = [],
  isForRoom = false,
}: {
  readonly blocks: readonly OutputBlock[] | undefined;
  readonly isForRoom?: boolean;
}) {
  const words = useWords();
  const pane = useRef<HTMLDivElement>(null);
  useWholeLines(pane);
  const count = blocks.length;
  useLayoutEffect(() => {
    if (count > 0) pane.current?.scrollTo(0, 0);
  }, [count]);
  // A phone gives the shell only the height of the last command and what followed it. So does a question that needs more.
  useLayoutEffect(() => {
    const printed = pane.current?.firstElementChild;
    const command = blocks.findLastIndex((block) => block.command !== undefined);
    const top = printed?.children[Math.max(0, command)]?.getBoundingClientRect().top;
    const height = printed && top !== undefined ? printed.getBoundingClientRect().bottom - top : 0;
    pane.current?.parentElement?.style.setProperty('--latest', `${height}px`);
  }, [blocks]);
  // An audience reads a long output from its beginning, and so does a learner with a long hint.
  useLayoutEffect(() => {
    const last = pane.current?.querySelector('.printed:last-child');
    const isFromStart = isForRoom || (blocks.at(-1)?.note && blocks.at(-1)?.text === '');
    if (pane.current && last && isFromStart)
      pane.current.scrollTo(0, Math.min(0, pane.current.clientHeight - last.clientHeight - 20));
  }, [blocks, isForRoom]);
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
