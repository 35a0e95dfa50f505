/** The screen of a lesson, the sandbox and an exam's task. It has four places: the picture, the lesson's words, the shell, and one remark above the prompt. */
import { memo, type RefObject, useEffect, useLayoutEffect, useRef } from 'react';
import type { Block, Frame, Glance, Goal, OutputBlock, Question, Verdict, Work } from '../frame/frame.ts';
import type { Editing } from '../frame/messages.ts';
import { textOf } from '../frame/rich.ts';
import { PaneView } from './pane.tsx';
import { Buttons, Control, keepFocus } from './parts/controls.tsx';
import { useHost, useWords } from './parts/host.ts';
import { Icon } from './parts/icons.tsx';
import { Output, Remarks } from './parts/output.tsx';
import { closeTouchKeyboard, PromptButton, PromptView } from './parts/prompt.tsx';
import { rich } from './parts/text.tsx';
import { useStrayPresses } from './parts/use-stray-presses.ts';
import { useWholeLines } from './parts/use-whole-lines.ts';
import { CaptionView } from './pictures/scene/caption.tsx';

export function WorkView({
  editing,
  frame,
  notice,
  takesFocus,
  work,
}: {
  readonly editing: Editing | undefined;
  readonly frame: Frame;
  readonly notice: string | undefined;
  readonly takesFocus: boolean;
  readonly work: Work;
}) {
  const words = useWords();
  const { figure = [], glance, handled, output = [], prompt, remarks = [] } = frame;
  const { isPictureFirst, isReplaying, isZoomed = false, question, story, verdicts = [] } = work;
  const isPlayedByTouch = isPictureFirst || question !== undefined;
  const isPromptIdle = isPlayedByTouch && prompt?.line === '' && !prompt.choices;
  const hasMainButton = question?.isDue || work.buttons.some(({ isPrimary }) => isPrimary);
  const latest = notice ? [asRemark({ tone: 'info', text: [notice] })] : remarks;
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
      data-replaying={isReplaying || undefined}
    >
      {work.screen !== 'sandbox' && <Step work={work} />}
      <div className="workspace">
        <PaneView editing={editing} frame={frame} />
        {glance && <GlanceView {...glance} isDisabled={ignoresPresses} />}
        <div className="shell">
          <div className="above-prompt">
            <Output blocks={output} />
            <Remarks blocks={[...latest, ...verdicts.map(asRemark)]} isStory={story !== undefined} />
          </div>
          {story && <CaptionView block={story} />}
          {prompt && (
            <PromptView prompt={prompt} handled={handled} takesFocus={takesFocus}>
              {(output.length + remarks.length > 0 || isZoomed) && <ZoomButton isZoomed={isZoomed} />}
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
        {prompt?.canCompose && !isPlayedByTouch && !hasMainButton && !work.needsKeyboard && (
          <Control className="button to-choices" action={{ kind: 'compose', line: '' }}>
            {words.compose}
          </Control>
        )}
      </Buttons>
    </main>
  );
}

function asRemark(note: Verdict): OutputBlock {
  return { note, text: '', isTable: false };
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

/** On a small screen, the question may be out of sight below its text. */
function showQuestion(): void {
  document.querySelector('.question')?.scrollIntoView({ block: 'nearest' });
  document.querySelector<HTMLElement>('.option')?.focus();
}

/** Room for a finding of two lines, in CSS pixels. */
const findingHeight = 32;

/** Measures the words when they open, and when the window changes. So on a phone, a finding that grows does not move the shell. */
function useFixedHeight(box: RefObject<HTMLElement | null>, words: string): void {
  useLayoutEffect(() => {
    const step = box.current;
    if (!step || words === '') return;
    const measure = () => {
      const heightOf = (parts: string) =>
        [...step.querySelectorAll(parts)].reduce((sum, part) => sum + part.getBoundingClientRect().height, 0);
      const spare = step.querySelector('.goals') ? Math.max(0, findingHeight - heightOf('.goals small')) : 0;
      step.style.setProperty('--words', `${Math.ceil(heightOf('.reading, .task') + spare)}px`);
    };
    measure();
    addEventListener('resize', measure);
    return () => removeEventListener('resize', measure);
  }, [box, words]);
}

const Step = memo(function Step({
  work: { changes = [], goals = [], id, needsKeyboard, question, text },
}: {
  readonly work: Work;
}) {
  const words = useWords();
  const step = useRef<HTMLElement>(null);
  const reading = useRef<HTMLDivElement>(null);
  const task = useRef<HTMLDivElement>(null);
  useWholeLines(step);
  useWholeLines(reading);
  useWholeLines(task);
  const aims = goals.flatMap((goal) => goal.text);
  useFixedHeight(step, [id, textOf([...text, ...changes, ...aims]), question?.options.length].join());
  useLayoutEffect(() => {
    if (id) for (const box of [step, reading]) box.current?.scrollTo(0, 0);
  }, [id]);
  return (
    <section ref={step} className="step" aria-label={words.step}>
      <div ref={reading} className="reading" tabIndex={0} aria-live="polite">
        <div key={id} className="prose">
          {rich(text)}
          {question && <QuestionView {...question} />}
          {changes.length > 0 && <div className="changes">{rich(changes)}</div>}
        </div>
      </div>
      <div ref={task} className="task" tabIndex={goals.length > 0 ? 0 : undefined}>
        {goals.length > 0 && (
          <ul className="goals">
            {goals.map((goal, index) => (
              <GoalView key={index} {...goal} />
            ))}
          </ul>
        )}
        {needsKeyboard && <p className="needs-keyboard">{words.needsKeyboard}</p>}
      </div>
    </section>
  );
});

function GoalView({ sign, state, status, text }: Goal) {
  return (
    <li className={`prose ${state}`}>
      <b aria-hidden="true">{sign}</b>
      <span>
        {rich(text)} {status !== '' && <small>{status}</small>}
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
