/** The cluster's clock: one button that unfolds a row with the others. */
import { memo, useState } from 'react';
import type { Clock } from '../../frame/frame.ts';
import { IconButton, keepFocus } from './controls.tsx';
import { Icon } from './icons.tsx';

export const ClockView = memo(function ClockView({ clock }: { readonly clock: Clock }) {
  const { buttons, isNeeded, isPaused, label, speed } = clock;
  const [isOpen, setOpen] = useState(false);
  if (!isNeeded && !isOpen) return null;
  return (
    <>
      <button
        type="button"
        className="icon-button clock-toggle"
        aria-expanded={isOpen}
        data-paused={isPaused || undefined}
        onMouseDown={keepFocus}
        onClick={() => setOpen(!isOpen)}
      >
        <Icon name={isPaused ? 'pause' : 'clock'} />
        {label}
      </button>
      {isOpen && (
        <div className="clock-buttons" role="group" aria-label={label}>
          <IconButton icon={isPaused ? 'resume' : 'pause'} {...buttons.pause} />
          <IconButton icon="oneEvent" {...buttons.oneEvent} />
          <IconButton icon="seek" {...buttons.seek} />
          <IconButton icon="rewind" {...buttons.rewind} />
          <IconButton icon="minus" {...buttons.slower} />
          <span>{speed}</span>
          <IconButton icon="plus" {...buttons.faster} />
        </div>
      )}
    </>
  );
});
