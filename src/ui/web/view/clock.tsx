/** The cluster's clock as one group of icon buttons. */
import { memo } from 'react';
import type { Clock } from '../frame/frame.ts';
import { IconButton } from './controls.tsx';

export const ClockView = memo(function ClockView({ clock }: { readonly clock: Clock }) {
  const { buttons, isPaused, label, speed } = clock;
  return (
    <div className="clock-buttons" role="group" aria-label={label} data-paused={isPaused || undefined}>
      <IconButton icon={isPaused ? 'resume' : 'pause'} {...buttons.pause} />
      <IconButton icon="oneEvent" {...buttons.oneEvent} />
      <IconButton icon="seek" {...buttons.seek} />
      <IconButton icon="rewind" {...buttons.rewind} />
      <IconButton icon="minus" {...buttons.slower} />
      <span>{speed}</span>
      <IconButton icon="plus" {...buttons.faster} />
    </div>
  );
});
