/** The big screen of a talk. `talk.css` places its parts by the layout of the beat. */
import { type CSSProperties, memo, useEffect, useState } from 'react';
import type { Block, Frame, Option, RunningPane, Talk } from '../frame/frame.ts';
import { Blocks } from './blocks/blocks.tsx';
import { ClockView } from './parts/clock.tsx';
import { Buttons, keepFocus } from './parts/controls.tsx';
import { FittedText, Scaled } from './parts/fit.tsx';
import { useHost, useWords } from './parts/host.ts';
import { Output } from './parts/output.tsx';
import { PromptView } from './parts/prompt.tsx';
import { rich, VerdictView } from './parts/text.tsx';
import { ClusterSheet } from './sheet.tsx';

const restMs = 2_500;

export function TalkView({ frame, talk }: { readonly frame: Frame; readonly talk: Talk }) {
  const { figure = [], handled, output, prompt, view } = frame;
  const { code, headline, isLive, layout, options = [], outcome, remark, speaker, text, verdicts = [] } = talk;
  const { longOutput, running } = talk;
  const grid: (CSSProperties & Record<`--${string}`, number>) | undefined = longOutput && {
    '--rows': longOutput.rows,
    '--characters': longOutput.characters,
  };
  return (
    <main
      className="talk"
      data-layout={layout}
      data-live={isLive || undefined}
      data-long={longOutput?.columns}
      style={grid}
    >
      <FittedText className="headline prose" content={[layout, headline, outcome, running?.isFolded]}>
        {headline.length > 0 && <h1 aria-live="polite">{rich(headline)}</h1>}
        {outcome && (
          <p className="outcome" role="status">
            <b>✓ {rich(outcome.answer)}</b> {outcome.count}
          </p>
        )}
      </FittedText>
      <div className="scenery">{view ? <ClusterSheet sheet={view} /> : <Figure blocks={figure} />}</div>
      {frame.images && <div className="slide-images">{rich(frame.images)}</div>}
      {code && (
        <svg className="code" viewBox={`0 0 ${code.size} ${code.size}`} aria-hidden="true">
          <path d={code.path} />
        </svg>
      )}
      <FittedText className="caption" content={[layout, text, options.map((option) => option.text), verdicts]}>
        {text.length > 0 && <div className="prose">{rich(text)}</div>}
        {options.length > 0 && <Options options={options} />}
        <div role="status">
          {verdicts.map((verdict, index) => (
            <VerdictView key={index} {...verdict} />
          ))}
        </div>
      </FittedText>
      {(output ?? prompt) && (
        <div className="shell">
          <Output blocks={output} isOnStage isFromStart={!isLive} />
          {prompt && <PromptView prompt={prompt} handled={handled} takesFocus />}
        </div>
      )}
      {running && <Running {...running} />}
      <div className="talk-foot">
        <span>{speaker?.part}</span>
        {remark && <b>❚❚ {remark}</b>}
        {speaker?.isWaiting && <b aria-hidden="true">▶▶</b>}
        {speaker && <progress value={speaker.progress} aria-hidden="true" />}
      </div>
      {speaker && <Controls frame={frame} buttons={speaker.buttons} />}
    </main>
  );
}

/** A screen reader announces the commands, and reads their lines only on request, because these keep coming. */
function Running({ commands, hint, isFolded, name }: RunningPane) {
  const newest = commands.findLastIndex(({ exitCode }) => exitCode === undefined);
  return (
    <section className="running" aria-label={name} data-folded={isFolded || undefined}>
      <div role="status">
        {commands.map(({ command, exitCode }, index) => (
          <p key={index} data-exit-code={exitCode}>
            <code>{command}</code>
            {hint && index === newest && <small>{hint}</small>}
          </p>
        ))}
      </div>
      {commands.at(-1)?.lines.map((line, index) => (
        <pre key={index}>{line}</pre>
      ))}
    </section>
  );
}

/** A close-up stands beside the drawing of the cluster. Without that drawing, it is the figure. */
function Figure({ blocks }: { readonly blocks: readonly Block[] }) {
  const closeUps = blocks.filter(({ kind }) => kind === 'closeUp');
  const hasDrawing = blocks.some(({ kind }) => kind === 'scene');
  const scaled = closeUps.length > 0 && (
    <Scaled className="scaled">
      <Blocks blocks={closeUps} />
    </Scaled>
  );
  return (
    <>
      <div className="figure">
        {!hasDrawing && scaled}
        <Blocks blocks={blocks.filter(({ kind }) => kind !== 'closeUp')} />
      </div>
      {hasDrawing && scaled}
    </>
  );
}

/** The bar of an option is its background. */
const Options = memo(function Options({ options }: { readonly options: readonly Option[] }) {
  const { act } = useHost();
  const all = options.reduce((sum, { votes = 0 }) => sum + votes, 0);
  return (
    <div className="options">
      {options.map(({ action, sign, state, text, votes }, index) => (
        <button
          key={index}
          type="button"
          className={`option prose ${state}`}
          aria-pressed={state === 'chosen' || undefined}
          aria-disabled={!action}
          onMouseDown={keepFocus}
          onClick={() => action && act(action)}
        >
          {votes !== undefined && <i style={{ width: `${(100 * votes) / all}%` }} />}
          <b>{sign}</b> <span>{rich(text)}</span>
          {votes !== undefined && <data value={votes}>{votes}</data>}
        </button>
      ))}
    </div>
  );
});

/** The controls are visible while the mouse moves, and while they have the keyboard's focus. */
function Controls({
  buttons,
  frame: { clock, room },
}: { readonly frame: Frame } & Pick<NonNullable<Talk['speaker']>, 'buttons'>) {
  const { ask } = useHost();
  const words = useWords();
  const [isAwake, setAwake] = useState(true);
  useEffect(() => {
    const rest = () => setTimeout(() => setAwake(false), restMs);
    let timer = rest();
    const wake = () => {
      clearTimeout(timer);
      setAwake(true);
      timer = rest();
    };
    const listening = new AbortController();
    for (const type of ['pointermove', 'pointerdown']) addEventListener(type, wake, { signal: listening.signal });
    return () => {
      clearTimeout(timer);
      listening.abort();
    };
  }, []);
  if (buttons.length === 0) return null;
  return (
    <nav className="talk-controls" data-awake={isAwake || undefined}>
      {room && <span role="status">{room.text}</span>}
      {clock && <ClockView clock={clock} />}
      <Buttons buttons={buttons}>
        <button type="button" className="button" onMouseDown={keepFocus} onClick={() => ask({ kind: 'menu' })}>
          {words.menu}
        </button>
      </Buttons>
    </nav>
  );
}
