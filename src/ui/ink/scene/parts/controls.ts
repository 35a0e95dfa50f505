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

export function controlsOn(thing: Thing, brush: Brush): Phrase {
  return separated(controlsAt(brush.controls, thing).map((control) => controlOf(control, brush)));
}

/** @returns the sets of controls to try in a narrow picture. Labelled buttons are the widest, and go first */
export function everFewer(controls: readonly PictureControl[]): (readonly PictureControl[])[] {
  const own = controls.filter(({ kind }) => kind !== 'send');
  return own.length > 0 && own.length < controls.length ? [controls, own] : [controls];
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
