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
import { isEmpty, type Phrase, paintPhrase, type Span, separated, span, widthOf } from './phrase.ts';

/**
 * `[add a pod] [remove one] [delete …bv8tx] [power off node-1]`: the replicas, and then the others in their order. Of those that every pod has, only the first pod's are there.
 * A narrow row keeps first the switches that are off, so that they can be turned on again, and then one control of each sort.
 */
export function controlsRow(controls: readonly PictureControl[], width: number, theme: Theme): Row {
  const offered = controlsLeftOut(controls, []).toSorted(
    (a, b) => Number(b.kind === 'replicas') - Number(a.kind === 'replicas'),
  );
  const namesWorkloads = offered.filter(({ kind }) => kind === 'replicas').length > 1;
  const counts = new Map<ReturnType<typeof sortOf>, number>();
  const ranked = offered.map((control) => {
    const place = counts.get(sortOf(control)) ?? 0;
    counts.set(sortOf(control), place + 1);
    return { control, rank: control.kind === 'switch' && !control.isOn ? -1 : place };
  });
  const kept = new Map<PictureControl, Phrase>();
  // A space stands between two verbs, and none before the first.
  let room = width + 1;
  for (const { control } of ranked.sort((a, b) => a.rank - b.rank)) {
    const verbs = verbsOf(control, namesWorkloads);
    const needed = isEmpty(verbs) ? 0 : widthOf(verbs) + 1;
    if (needed > room) continue;
    kept.set(control, verbs);
    room -= needed;
  }
  return paintPhrase(separated(offered.map((control) => kept.get(control) ?? [])), theme);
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
