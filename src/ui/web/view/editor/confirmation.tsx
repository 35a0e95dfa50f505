/** The editor asks for confirmation before any text is lost. */
import { type KeyboardEvent, useEffect, useId, useRef } from 'react';

export interface Answer {
  readonly label: string;
  /** Keys that choose it, as in nano. */
  readonly keys?: readonly string[];
  readonly choose: () => void;
}

export interface Confirmation {
  readonly text: string;
  /** The first is the usual one. */
  readonly answers: readonly Answer[];
}

export function ConfirmationView({ answers, text }: Confirmation) {
  const id = useId();
  const first = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    // The pane may show the editor's tab only in this same update.
    const frame = requestAnimationFrame(() => first.current?.focus());
    first.current?.focus();
    return () => cancelAnimationFrame(frame);
  }, []);
  const onKeyDown = (event: KeyboardEvent) => {
    const answer = answers.find(({ keys }) => keys?.includes(event.key.toLowerCase()));
    if (!answer || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    answer.choose();
  };
  return (
    <div className="asking" role="alertdialog" aria-labelledby={id} onKeyDown={onKeyDown}>
      <p id={id}>{text}</p>
      <div className="buttons">
        {answers.map(({ choose, label }, index) => (
          <button
            key={label}
            ref={index === 0 ? first : undefined}
            type="button"
            className={index === 0 ? 'button primary' : 'button'}
            onClick={choose}
          >
            {label}
          </button>
        ))}
      </div>
    </div>
  );
}
