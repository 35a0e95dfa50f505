/** Draws the controls of a picture. A close-up puts each one at its place with `ControlsAt`. */
import { createContext, type ReactNode, useContext } from 'react';
import { buttonOf, type ControlButton, type PictureControl, stepOf } from '../../../pictures/controls/control.ts';
import { controlWords } from '../../../pictures/controls/words.ts';
import { keepFocus } from '../parts/controls.tsx';
import { useHost, useLanguage } from '../parts/host.ts';
import { prefersReducedMotion } from '../parts/reduced-motion.ts';

/** Empty where the learner must type, as in a test. */
export const ControlsContext = createContext<readonly PictureControl[]>([]);

export const useControls = () => useContext(ControlsContext);

export function ControlsAt({ at }: { readonly at: string }) {
  return useControls()
    .filter((control) => control.at === at)
    .map((control) => <ControlView key={`${control.kind} ${control.name}`} control={control} />);
}

/** The controls of a picture that has no places for them, such as a statechart. */
export function ControlBar({ controls }: { readonly controls: readonly PictureControl[] }) {
  const words = controlWords[useLanguage()];
  return (
    <fieldset className="pc-bar" aria-label={words.controls}>
      {controls.map((control, index) => (
        <span key={index}>
          {control.kind !== 'send' && <span aria-hidden="true">{control.name}</span>}
          <ControlView control={control} />
        </span>
      ))}
    </fieldset>
  );
}

export function ControlView({ control }: { readonly control: PictureControl }) {
  switch (control.kind) {
    case 'switch':
      return <TouchButton className="pc-switch" touch={buttonOf(control)} isOn={control.isOn} />;
    case 'replicas':
      return (
        <span className="pc-replicas">
          <TouchButton className="pc-step" touch={stepOf(control, 'fewer')}>
            −
          </TouchButton>
          <b>{control.count}</b>
          <TouchButton className="pc-step" touch={stepOf(control, 'more')}>
            +
          </TouchButton>
        </span>
      );
    case 'delete':
      return (
        <TouchButton className="pc-delete" touch={buttonOf(control)}>
          ×
        </TouchButton>
      );
    case 'send':
      return (
        // Voice control finds a button by the words that it shows.
        <TouchButton className="pc-send" touch={{ ...buttonOf(control), label: `${control.name}: ${control.label}` }}>
          {control.name}
        </TouchButton>
      );
  }
}

interface TouchButtonProps {
  readonly className: string;
  /** Undefined if the button can do nothing now. */
  readonly touch: ControlButton | undefined;
  /** Only for a switch. */
  readonly isOn?: boolean;
  readonly children?: ReactNode;
}

/** The button stays enabled without a command, so that it keeps the keyboard's focus. */
export function TouchButton({ children, className, isOn, touch }: TouchButtonProps) {
  const { act } = useHost();
  const asSwitch = isOn === undefined ? {} : { role: 'switch', 'aria-checked': isOn };
  return (
    <button
      type="button"
      className={className}
      {...asSwitch}
      aria-label={touch?.label}
      aria-disabled={!touch}
      title={touch?.line}
      onMouseDown={keepFocus}
      onClick={({ currentTarget }) => {
        if (!touch) return;
        ripple(currentTarget);
        act({ kind: 'touch', key: touch.key });
      }}
    >
      {children}
    </button>
  );
}

/** Answers the press at once, also if the cluster needs longer or the picture has nothing to send on its way. */
function ripple(button: HTMLElement): void {
  if (prefersReducedMotion()) return;
  const boxShadow = ['0 0 0 0 var(--accent)', '0 0 0 1em transparent'];
  button.animate({ boxShadow }, { duration: 450, easing: 'ease-out' });
}
