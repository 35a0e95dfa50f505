/** Draws the controls of a picture. A close-up puts each one at its place with `ControlsAt`. */
import { createContext, type ReactNode, useContext } from 'react';
import type { PictureControl, Touch } from '../../tutor/controls/control.ts';
import { keepFocus } from './controls.tsx';
import { useHost } from './host.ts';

/** Empty where the learner must type, as in a test. */
export const ControlsContext = createContext<readonly PictureControl[]>([]);

export const useControls = () => useContext(ControlsContext);

export function ControlsAt({ at }: { readonly at: string }) {
  return useControls()
    .filter((control) => control.at === at)
    .map((control) => <ControlView key={`${control.kind} ${control.name}`} control={control} />);
}

export function ControlView({ control }: { readonly control: PictureControl }) {
  switch (control.kind) {
    case 'switch':
      return <TouchButton className="pc-switch" touch={control} isOn={control.isOn} />;
    case 'replicas':
      return (
        <span className="pc-replicas">
          <TouchButton className="pc-step" touch={control.fewer}>
            −
          </TouchButton>
          <b>{control.count}</b>
          <TouchButton className="pc-step" touch={control.more}>
            +
          </TouchButton>
        </span>
      );
    case 'delete':
      return (
        <TouchButton className="pc-delete" touch={control}>
          ×
        </TouchButton>
      );
    case 'send':
      return (
        <TouchButton className="pc-send" touch={control}>
          {control.name}
        </TouchButton>
      );
  }
}

interface TouchButtonProps {
  readonly className: string;
  /** Undefined if the button can do nothing now. */
  readonly touch: Touch | undefined;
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
      onClick={() => touch && act({ kind: 'touch', line: touch.line })}
    >
      {children}
    </button>
  );
}
