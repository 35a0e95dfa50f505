/** The controls of a picture, as verbs in one row below it. */
import {
  buttonOf,
  type ControlButton,
  controlsLeftOut,
  type PictureControl,
  stepOf,
} from '../../../pictures/controls/control.ts';
import type { Row } from '../../rows.ts';
import type { Theme } from '../../theme.ts';
import { type Phrase, paintPhrase, type Span, separated, span, widthOf } from './phrase.ts';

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

function pressable(text: string, { key }: ControlButton): Span {
  return { ...span(text, 'accent'), click: { kind: 'touch', key } };
}
