/**
 * The prompt is a text field of the browser, so that phones, dictation and selection work. The tutor's line editor has the same line: the field
 * reports each edit, and takes the editor's line once the worker has answered all of them.
 */
import { type KeyboardEvent, type ReactNode, useEffect, useLayoutEffect, useRef } from 'react';
import type { Prompt } from '../../frame/frame.ts';
import { Buttons, Control, FieldView, keepFocus } from './controls.tsx';
import { useEditorWords, useHost, useShell, useWords } from './host.ts';
import { keyName } from './key-name.ts';
import { useWaitingLine } from './use-waiting-line.ts';

/** The keys of readline that a text field lacks. */
const editorKeys = /^(enter|esc|up|down|ctrl\+[abdegklnoprsuwy_]|alt\+[bdf.])$/;
/** A touch keyboard lacks or hides these. */
const touchKeys = [
  ['Tab', 'tab'],
  ['↑', 'up'],
  ['↓', 'down'],
  ['^C', 'ctrl+c'],
  ['^D', 'ctrl+d'],
  ['-'],
  ['/'],
  ['|'],
] as const;

interface PromptProps {
  readonly prompt: Prompt;
  readonly handled: number | undefined;
  readonly takesFocus: boolean;
  /** Stands beside the button that sends the line. */
  readonly children?: ReactNode;
}

export const hasTouchKeyboard = () => matchMedia('(pointer: coarse)').matches;
const promptField = () => document.querySelector<HTMLElement>('.prompt textarea');

/** Not on a phone, where the focus would open the keyboard. */
export function focusPrompt(): void {
  if (!hasTouchKeyboard()) promptField()?.focus();
}

export function closeTouchKeyboard(): void {
  if (hasTouchKeyboard()) promptField()?.blur();
}

/** A wrapped line stays in sight. Safari has `field-sizing` only since 26.2, and Firefox since 152. */
function growWithText(field: HTMLTextAreaElement | null): void {
  if (!field || CSS.supports('field-sizing', 'content')) return;
  field.style.height = '';
  if (field.value !== '') field.style.height = `${field.scrollHeight}px`;
}

export function PromptView(props: PromptProps) {
  const { isBusy, isScripted, label, line } = props.prompt;
  return isScripted ? (
    <pre className="prompt scripted" data-idle={isBusy || line === '' || undefined}>
      {isBusy ? ' ' : `${label} ${line}`}
    </pre>
  ) : (
    <LineField {...props} />
  );
}

function LineField({ children, handled, prompt, takesFocus }: PromptProps) {
  const { act, hasAnswered } = useHost();
  const words = useWords();
  const { shellWaits } = useEditorWords();
  const isEditing = useShell() === 'editing';
  const field = useRef<HTMLTextAreaElement>(null);
  /** The line and cursor that the tutor's line editor has, or will have after the edits that were sent. */
  const known = useRef({ line: '', cursor: 0 });
  /** Ctrl-R was pressed, and the worker has not answered yet. */
  const isSearchComing = useRef(false);
  const [waitingLine, setWaitingLine] = useWaitingLine();
  const { canCompose, choices, completions, cursor, filter, isBusy, isCurrent, isSearching, label, line } = prompt;

  const write = (next: typeof known.current) => {
    known.current = next;
    if (field.current) field.current.value = next.line;
    field.current?.setSelectionRange(next.cursor, next.cursor);
  };
  /** An insertion is sent as such, so that it lands behind a completion that is still on its way. */
  const report = () => {
    if (!field.current) return;
    const before = known.current;
    const now = { line: field.current.value, cursor: field.current.selectionEnd };
    const text = now.line.slice(before.cursor, now.cursor);
    const isInsertion =
      now.cursor >= before.cursor &&
      now.line === before.line.slice(0, before.cursor) + text + before.line.slice(before.cursor);
    known.current = now;
    if (!isInsertion || text === '\n') act({ kind: 'setLine', ...now });
    else if (text !== '') act({ kind: 'type', text });
  };
  const press = (name: string) => {
    report();
    act({ kind: 'key', name });
    if (name !== 'backspace') isSearchComing.current = name === 'ctrl+r';
    if (name !== 'enter' && name !== 'ctrl+c') return;
    setWaitingLine(name === 'enter' ? known.current.line.trim() : '');
    write({ line: '', cursor: 0 });
  };
  const insert = (text: string) => {
    field.current?.setRangeText(text, field.current.selectionStart, field.current.selectionEnd, 'end');
    report();
  };
  const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>) => {
    const { selectionEnd, selectionStart, value } = event.currentTarget;
    const name = keyName(event);
    const isForEditor =
      editorKeys.test(name) ||
      name === 'pageup' ||
      (/^(left|right)$/.test(name) && value === '') ||
      (name === 'tab' && value !== '') ||
      (name === 'backspace' && (isSearching || isSearchComing.current)) ||
      (name === 'ctrl+c' && selectionStart === selectionEnd);
    if (name === 'pagedown') {
      const output = document.querySelector('.output');
      // At the end of the output, a talk returns to its script.
      if ((output?.scrollTop ?? 0) > -1) press(name);
      output?.scrollBy(0, 0.85 * output.clientHeight);
    } else if (isForEditor && !event.nativeEvent.isComposing) press(name);
    else return;
    event.preventDefault();
  };

  useLayoutEffect(() => {
    // The learner may have typed into the static page.
    if (field.current?.value !== known.current.line) report();
    if (!isCurrent || !hasAnswered(handled)) return;
    isSearchComing.current = false;
    setWaitingLine('');
    const differs = line !== known.current.line || cursor !== known.current.cursor;
    if (differs) write({ line, cursor });
  });
  useEffect(() => {
    if (takesFocus) focusPrompt();
  }, [takesFocus]);

  const idleText = isBusy ? '' : words.typeHere;
  const placeholder = waitingLine === '' ? idleText : words.runsNext(waitingLine);
  useEffect(() => growWithText(field.current));
  return (
    <div className="input">
      {filter && <FieldView {...filter} />}
      <Buttons buttons={completions} areTabs />
      {choices && <Choices {...choices} />}
      <div className="prompt">
        <span>{isBusy ? '…' : label}</span>
        <textarea
          ref={field}
          rows={Math.min(8, line.split('\n').length)}
          aria-label={words.command}
          placeholder={isEditing ? shellWaits : placeholder}
          autoCapitalize="off"
          autoComplete="off"
          autoCorrect="off"
          spellCheck={false}
          enterKeyHint="send"
          onInput={report}
          onKeyDown={onKeyDown}
        />
        {canCompose && (
          <Control className="compose" action={{ kind: 'compose', line: '' }}>
            {words.compose}
          </Control>
        )}
        <button type="button" onMouseDown={keepFocus} onClick={() => press(isBusy ? 'ctrl+c' : 'enter')}>
          {isBusy ? words.stop : words.send}
        </button>
        {children}
      </div>
      <div className="keys">
        {touchKeys.map(([sign, name]) => (
          <button key={sign} type="button" onMouseDown={keepFocus} onClick={() => (name ? press(name) : insert(sign))}>
            {sign}
          </button>
        ))}
      </div>
    </div>
  );
}

/** On a low phone, the style sheet folds an idle prompt away, and shows this button instead. */
export function PromptButton({ composes }: { readonly composes: boolean }) {
  const { compose, typeHere } = useWords();
  return composes ? (
    <Control className="button to-prompt" action={{ kind: 'compose', line: '' }}>
      {compose}
    </Control>
  ) : (
    <button type="button" className="button to-prompt" aria-label={typeHere} onClick={() => promptField()?.focus()}>
      $
    </button>
  );
}

function Choices({ back, words: choices }: NonNullable<Prompt['choices']>) {
  const words = useWords();
  return (
    <fieldset className="choices" aria-label={words.nextWord}>
      <Buttons key={choices[0]?.label} buttons={choices} />
      <Control className="button" action={back}>
        <span aria-hidden="true">⌫</span>
        <span className="hidden">{words.removeWord}</span>
      </Control>
    </fieldset>
  );
}
