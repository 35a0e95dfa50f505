/** The screen of a lesson, the sandbox and an exam's task. */
import { memo, useEffect, useLayoutEffect, useRef } from 'react';
import type { Block, Frame, Glance, Goal, Question, Work } from '../frame/frame.ts';
import type { Editing } from '../frame/messages.ts';
import { PaneView } from './pane.tsx';
import { Buttons, Control, keepFocus } from './parts/controls.tsx';
import { useHost, useWords } from './parts/host.ts';
import { Icon } from './parts/icons.tsx';
import { Output } from './parts/output.tsx';
import { closeTouchKeyboard, PromptButton, PromptView } from './parts/prompt.tsx';
import { rich, VerdictView } from './parts/text.tsx';
import { useStrayPresses } from './parts/use-stray-presses.ts';
import { useWholeLines } from './parts/use-whole-lines.ts';

export function WorkView({
  editing,
  frame,
  takesFocus,
  work,
}: {
  readonly editing: Editing | undefined;
  readonly frame: Frame;
  readonly takesFocus: boolean;
  readonly work: Work;
}) {
  const words = useWords();
  const { figure = [], glance, handled, output = [], prompt } = frame;
  const { hasNewOutput, isDebrief, isPictureFirst, isReplaying, isZoomed = false, question } = work;
  const isPromptIdle = isPictureFirst && prompt?.line === '' && !prompt.choices && work.buttons.length > 0;
  const hasMainButton = question?.isDue || work.buttons.some(({ isPrimary }) => isPrimary);
  const ignoresPresses = useStrayPresses(isReplaying);
  useEffect(() => {
    if (isReplaying) closeTouchKeyboard();
  }, [isReplaying]);
  return (
    <main
      className="work"
      data-zoomed={isZoomed || undefined}
      data-drawn={figure.some(isDrawn) || undefined}
      data-picture-first={isPictureFirst || undefined}
      data-idle-prompt={(isPromptIdle && !isZoomed) || undefined}
      data-new-output={hasNewOutput || undefined}
      data-asking={needsRoom(question) || undefined}
      data-replaying={isReplaying || undefined}
      data-debrief={isDebrief || undefined}
    >
      {work.screen !== 'sandbox' && <Step work={work} />}
      <div className="workspace">
        <PaneView editing={editing} frame={frame} />
        {glance && <GlanceView {...glance} isDisabled={ignoresPresses} />}
        <div className="shell">
          <Output blocks={output} />
          {prompt && (
            <PromptView prompt={prompt} handled={handled} takesFocus={takesFocus}>
              {(output.length > 0 || isZoomed) && <ZoomButton isZoomed={isZoomed} />}
            </PromptView>
          )}
        </div>
      </div>
      <Buttons buttons={work.buttons} areDisabled={ignoresPresses}>
        {question?.isDue && (
          <button type="button" className="button to-question" onClick={showQuestion}>
            {words.toQuestion}
          </button>
        )}
        {isPromptIdle && <PromptButton composes={prompt.canCompose === true && !hasMainButton} />}
        {prompt?.canCompose && !isPictureFirst && !hasMainButton && !work.needsKeyboard && (
          <Control className="button to-choices" action={{ kind: 'compose', line: '' }}>
            {words.compose}
          </Control>
        )}
      </Buttons>
    </main>
  );
}

function isDrawn(block: Block): boolean {
  return block.kind === 'scene' ? block.scene.kind !== 'empty' : ['chart', 'closeUp', 'drawing'].includes(block.kind);
}

function GlanceView({ button, command, isDisabled, result }: Glance & { readonly isDisabled: boolean }) {
  return (
    <div className="shell glance">
      <div role="status">
        {command !== '' && (
          <p className="typed" title={command}>
            {command}
          </p>
        )}
        <p title={result}>{result}</p>
      </div>
      {button && (
        <Control className="button" action={button.action} isDisabled={isDisabled}>
          {button.label}
        </Control>
      )}
    </div>
  );
}

function ZoomButton({ isZoomed }: { readonly isZoomed: boolean }) {
  const { enlargeShell, shrinkShell } = useWords();
  return (
    <Control className="zoom" action={{ kind: 'command', command: 'zoom' }}>
      <Icon name={isZoomed ? 'shrink' : 'enlarge'} />
      <span>{isZoomed ? shrinkShell : enlargeShell}</span>
    </Control>
  );
}

/** A question keeps its room after the choice, so that the option stays under the learner's finger. */
function needsRoom(question: Question | undefined): boolean {
  return question?.isDue === true || question?.isBetPlaced === true;
}

/** On a small screen, the question may be out of sight below its text. */
function showQuestion(): void {
  document.querySelector('.question')?.scrollIntoView({ block: 'nearest' });
  document.querySelector<HTMLElement>('.option')?.focus();
}

function scrollToEndOf(part: Element, text: Element): void {
  text.scrollBy(0, Math.max(0, part.getBoundingClientRect().bottom + 4 - text.getBoundingClientRect().bottom));
}

const Step = memo(function Step({
  work: { changes = [], goals = [], hasNewOutput, id, isPictureFirst, needsKeyboard, question, text, verdicts = [] },
}: {
  readonly work: Work;
}) {
  const words = useWords();
  const reading = useRef<HTMLDivElement>(null);
  const isAsking = needsRoom(question);
  const task = useRef<HTMLDivElement>(null);
  useWholeLines(reading);
  useWholeLines(task);
  // The text is measured once for each step, so that the picture on a phone keeps its size within the step.
  useLayoutEffect(() => {
    const text = reading.current;
    if (!id || !text) return;
    text.scrollTo(0, 0);
    const height = text.scrollHeight + (task.current?.scrollHeight ?? 0);
    text.closest<HTMLElement>('.work')?.style.setProperty('--text', `${height}px`);
  }, [id]);
  // The style sheet keeps room for all options. Where the text leaves them too little, its beginning scrolls away.
  useEffect(() => {
    const text = reading.current;
    const asked = text?.querySelector('.question');
    if (!id || !isAsking || !text || !asked) return;
    const show = () => {
      const height = asked.clientHeight + (task.current?.scrollHeight ?? 0);
      text.parentElement?.style.setProperty('--question', `${height}px`);
      scrollToEndOf(asked, text);
    };
    show();
    // An observer must not change the size that it reports.
    const observer = new ResizeObserver(() => requestAnimationFrame(show));
    observer.observe(text);
    return () => observer.disconnect();
  }, [id, isAsking]);
  // Beside a picture, new output takes rows of the text. The last paragraph has the task, so it stays in sight.
  const keepsTask = isPictureFirst && hasNewOutput && goals.length > 0;
  useEffect(() => {
    const text = reading.current;
    const last = text && [...text.querySelectorAll('.prose > p')].at(-1);
    if (!id || !keepsTask || !text || !last) return;
    const observer = new ResizeObserver(() => scrollToEndOf(last, text));
    observer.observe(text);
    return () => observer.disconnect();
  }, [id, keepsTask]);
  // On a phone, the text gives way to the goals, which are not cut.
  useEffect(() => {
    const goalsBox = task.current;
    if (!goalsBox) return;
    const keepRoom = () => goalsBox.parentElement?.style.setProperty('--task', `${goalsBox.offsetHeight}px`);
    const observer = new ResizeObserver(() => requestAnimationFrame(keepRoom));
    observer.observe(goalsBox);
    return () => observer.disconnect();
  }, []);
  const hasVerdict = verdicts.length > 0;
  // On a phone, many goals would hide the verdict below them.
  useEffect(() => {
    const goalsHeight = task.current?.querySelector('.goals')?.clientHeight ?? 0;
    if (id) task.current?.scrollTo(0, hasVerdict ? goalsHeight : 0);
  }, [id, hasVerdict]);
  return (
    <section className="step" aria-label={words.step}>
      <div ref={reading} className="reading" tabIndex={0} aria-live="polite">
        <div key={id} className="prose">
          {rich(text)}
          {question && <QuestionView {...question} />}
          {changes.length > 0 && <div className="changes">{rich(changes)}</div>}
        </div>
      </div>
      <div ref={task} className="task" tabIndex={goals.length + verdicts.length > 0 ? 0 : undefined}>
        {goals.length > 0 && (
          <ul className="goals">
            {goals.map((goal, index) => (
              <GoalView key={index} {...goal} />
            ))}
          </ul>
        )}
        {needsKeyboard && <p className="needs-keyboard">{words.needsKeyboard}</p>}
        <div role="status">
          {verdicts.map((verdict, index) => (
            <VerdictView key={index} {...verdict} />
          ))}
        </div>
      </div>
    </section>
  );
});

function GoalView({ sign, state, status, text }: Goal) {
  return (
    <li className={`prose ${state}`}>
      <b aria-hidden="true">{sign}</b>
      <span>
        {rich(text)} <small>{status}</small>
      </span>
    </li>
  );
}

function QuestionView({ options, text }: Question) {
  const { act } = useHost();
  return (
    <fieldset className="question">
      <legend>{rich(text)}</legend>
      {options.map(({ action, sign, state, text: option }, index) => (
        <button
          key={index}
          type="button"
          className={`option ${state}`}
          aria-pressed={state === 'chosen' || undefined}
          aria-disabled={!action}
          onMouseDown={keepFocus}
          onClick={() => action && act(action)}
        >
          <b>{sign}</b> <span>{rich(option)}</span>
        </button>
      ))}
    </fieldset>
  );
}
