/** The controls of a picture, as verbs in one row below it. */
import {
  buttonOf,
  type ControlButton,
  controlsAt,
  controlsLeftOut,
  type PictureControl,
  stepOf,
} from '../../../pictures/controls/control.ts';
import type { Thing } from '../../../pictures/facts/thing.ts';
import type { Row } from '../../rows.ts';
import type { Style, Theme } from '../../theme.ts';
import type { Brush } from './look.ts';
import { type Phrase, paintPhrase, type Span, separated, span, widthOf } from './phrase.ts';
import { partWordsIn } from './words.ts';

/**
 * `[add a pod] [remove one] [delete …bv8tx] [power off node-1]`: the replicas, and then the others in their order. Of those that every pod has, only the first pod's are there.
 * A narrow row keeps first the switches that are off, so that they can be turned on again, and then one control of each sort.
 */
export function controlsRow(controls: readonly PictureControl[], width: number, theme: Theme): Row {
  const offered = controlsLeftOut(controls, []).toSorted(
    (a, b) => Number(b.kind === 'replicas') - Number(a.kind === 'replicas'),
  );
  const namesWorkloads = offered.filter(({ kind }) => kind === 'replicas').length > 1;
  const rankOf = (control: PictureControl) =>
    control.kind === 'switch' && !control.isOn
      ? -1
      : offered.filter((other) => sortOf(other) === sortOf(control)).indexOf(control);
  const rowOf = (kept: readonly PictureControl[]) =>
    separated(offered.filter((each) => kept.includes(each)).map((each) => verbsOf(each, namesWorkloads)));
  const kept: PictureControl[] = [];
  for (const control of offered.toSorted((a, b) => rankOf(a) - rankOf(b)))
    if (widthOf(rowOf([...kept, control])) <= width) kept.push(control);
  return paintPhrase(rowOf(kept), theme);
}

/** The switches of machines are one sort, and those of programs another. Each labelled button is a sort of its own. */
function sortOf(control: PictureControl): PictureControl | string {
  return control.kind === 'send' ? control : `${control.kind} ${control.at.includes('/')}`;
}

function verbsOf(control: PictureControl, namesWorkloads: boolean): Phrase {
  const pressed = (button: ControlButton | undefined): Phrase =>
    button ? [pressable(`[${button.verb}]`, button)] : [];
  if (control.kind !== 'replicas') return pressed(buttonOf(control));
  const name = namesWorkloads ? [span(`${control.name}:`, 'dim')] : [];
  return separated([name, pressed(stepOf(control, 'more')), pressed(stepOf(control, 'fewer'))]);
}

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
