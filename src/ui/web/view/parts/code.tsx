/** The commands, files, patterns and new terms in a text, which the learner can tap. Without a prompt they are plain code. */
import { type KeyboardEvent, type ReactNode, useEffect, useState } from 'react';
import { beforePlaceholder } from '../../../../lessons/texts/commands-in-prose.ts';
import type { Use } from '../../frame/code.ts';
import { linkToLesson } from '../../site/link.ts';
import { Control, keepFocus } from './controls.tsx';
import { useEditorWords, useHost, useLanguage, useShell } from './host.ts';
import { focusPrompt, hasTouchKeyboard } from './prompt.tsx';

const copiedMs = 2_000;

export function UsableCode({ children, use }: { readonly use: Use; readonly children: ReactNode }) {
  if (use.kind === 'lesson') return <Lesson id={use.id}>{children}</Lesson>;
  return use.kind === 'pattern' ? <Pattern {...use}>{children}</Pattern> : <Inline use={use}>{children}</Inline>;
}

/** Dragging over code selects its text instead of using it. */
export function isSelecting(element: Element): boolean {
  return String(getSelection()) !== '' && getSelection()?.containsNode(element, true) === true;
}

/** A `button` element could not wrap with its sentence. */
function Inline({
  children,
  use,
}: {
  readonly use: Exclude<Use, { kind: 'lesson' | 'pattern' }>;
  readonly children: ReactNode;
}) {
  const { act, send } = useHost();
  const words = useEditorWords();
  const shell = useShell();
  const shown = use.kind === 'term' ? children : <code>{children}</code>;
  if (shell === 'absent') return shown;
  const tap = () => {
    if (use.kind === 'term') return act({ kind: 'command', command: 'word', argument: use.term });
    if (use.kind === 'open') return send({ type: 'openFile', path: use.path, mayCreate: use.mayCreate });
    if (use.kind === 'run') return shell === 'ready' && act({ kind: 'line', line: use.line });
    const needsChoices = hasTouchKeyboard() || beforePlaceholder(use.line) !== undefined;
    if (needsChoices) act({ kind: 'compose', line: use.line });
    else act({ kind: 'setLine', line: `${use.line} `, cursor: use.line.length + 1 });
    if (shell === 'ready') focusPrompt();
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    tap();
  };
  return (
    <span
      className={use.kind === 'term' ? 'term' : 'usable'}
      data-needs-shell={use.kind !== 'open' || undefined}
      role="button"
      tabIndex={0}
      title={{ term: undefined, type: words.toPrompt, run: words.open, open: words.open }[use.kind]}
      onClick={({ currentTarget }) => isSelecting(currentTarget) || tap()}
      onKeyDown={onKeyDown}
    >
      {shown}
    </span>
  );
}

function Lesson({ children, id }: { readonly id: string; readonly children: ReactNode }) {
  return (
    <Control action={{ kind: 'open', link: linkToLesson(id, useLanguage()) }}>
      <code>{children}</code>
    </Control>
  );
}

function Pattern({ children, path, text }: Extract<Use, { kind: 'pattern' }> & { readonly children: ReactNode }) {
  const { copy, send } = useHost();
  const words = useEditorWords();
  const shell = useShell();
  const [isCopied, setIsCopied] = useState(false);
  useEffect(() => {
    if (!isCopied) return;
    const timer = setTimeout(setIsCopied, copiedMs, false);
    return () => clearTimeout(timer);
  }, [isCopied]);
  const copyText = () => {
    copy(`${text}\n`);
    setIsCopied(true);
  };
  return (
    <div className="pattern">
      <pre>{children}</pre>
      {shell !== 'absent' && (
        <div className="pattern-buttons">
          <button type="button" onMouseDown={keepFocus} onClick={copyText}>
            {isCopied ? `✓ ${words.copied}` : words.copy}
          </button>
          {path !== undefined && (
            <button
              type="button"
              title={path}
              onMouseDown={keepFocus}
              onClick={() => send({ type: 'openFile', path, mayCreate: true, pattern: text })}
            >
              {words.startFrom}
            </button>
          )}
        </div>
      )}
    </div>
  );
}
