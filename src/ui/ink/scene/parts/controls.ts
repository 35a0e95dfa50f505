/** The controls that sit on a thing: `[−] 3 [+]`, `×`, a switch. */
import {
  buttonOf,
  type ControlButton,
  controlsAt,
  type PictureControl,
  stepOf,
} from '../../../pictures/controls/control.ts';
import type { Thing } from '../../../pictures/facts/thing.ts';
import type { Style } from '../../theme.ts';
import type { Brush } from './look.ts';
import { type Phrase, type Span, separated, span } from './phrase.ts';
import { partWordsIn } from './words.ts';

/** @param wants  stands before − and + */
export function controlsOn(thing: Thing, brush: Brush, wants: Phrase = []): Phrase {
  return separated(
    controlsAt(brush.controls, thing).flatMap((control) => [
      control.kind === 'replicas' ? wants : [],
      controlOf(control, brush),
    ]),
  );
}

/** @returns the sets of controls to try in a narrow picture. Labelled buttons are the widest: those of the pods go first, and then all */
export function everFewer(controls: readonly PictureControl[]): (readonly PictureControl[])[] {
  const sets = [
    controls,
    controls.filter((each) => each.kind !== 'send' || !each.pod),
    controls.filter((each) => each.kind !== 'send'),
  ];
  return sets.filter(({ length }, index) => length > 0 && length !== sets[index - 1]?.length);
}

function controlOf(control: PictureControl, { scene }: Brush): Phrase {
  const words = partWordsIn[scene.language];
  switch (control.kind) {
    case 'replicas':
      return [
        pressable('[−]', stepOf(control, 'fewer')),
        span(` ${control.count} `, 'bold'),
        pressable('[+]', stepOf(control, 'more')),
      ];
    case 'switch':
      return [pressable(`[${control.isOn ? words.switchOff : words.switchOn}]`, buttonOf(control))];
    case 'delete':
      // It is faint, so that it is not taken for the sign of a failure.
      return [pressable('×', buttonOf(control), 'dim')];
    case 'send':
      return [pressable(`[${control.name}]`, buttonOf(control))];
  }
}

function pressable(text: string, button: ControlButton | undefined, style: Style = 'accent'): Span {
  return button ? { ...span(text, style), click: { kind: 'touch', key: button.key } } : span(text, 'dim');
}
