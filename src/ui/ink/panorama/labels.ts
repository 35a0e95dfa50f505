/** The things of a picture as text. Each label has several forms, so that a row gives up its least important words first. */

import { glyphs } from '../../tutor/health.ts';
import { cells, clip, neutralise } from '../../tutor/line.ts';
import {
  type Card,
  type Component,
  type Copy,
  isTrouble,
  type PodTile,
  type State,
  type Thing,
  type Workload,
} from '../../tutor/panorama/panorama.ts';
import { lifecycleSigns, missingSign } from '../../tutor/panorama/signs.ts';
import { healthStyle, type Style } from '../theme.ts';

/** With an id, it can be selected by itself. */
export type Piece = readonly [text: string, style?: Style | undefined, id?: string | undefined];
export type Form = readonly Piece[];

export interface Label {
  readonly key: string;
  readonly id?: string | undefined;
  /** The longest first. An empty one leaves the label out. */
  readonly forms: readonly Form[];
  /** A label with a higher rank keeps its words longer. */
  readonly rank: number;
}

export const widthOf = (form: Form): number => form.reduce((sum, [text]) => sum + cells(text), 0);

export function widthOfRow(forms: readonly Form[], gap: number): number {
  const widths = forms.map(widthOf).filter((width) => width > 0);
  return widths.reduce((sum, width) => sum + width, 0) + gap * Math.max(0, widths.length - 1);
}

/** @returns a form for each label; together they are wider than `width` only if no label has a shorter one */
export function fitRow(labels: readonly Label[], width: number, gap: number): Form[] {
  const chosen = labels.map((label) => ({ label, index: 0 }));
  const forms = () => chosen.map(({ label, index }) => label.forms[index] ?? []);
  const cost = ({ label, index }: (typeof chosen)[number]) => label.rank + index;
  while (widthOfRow(forms(), gap) > width) {
    const open = chosen.filter(({ label, index }) => index + 1 < label.forms.length);
    if (open.length === 0) break;
    open.reduce((least, each) => (cost(each) <= cost(least) ? each : least)).index++;
  }
  return forms();
}

/** The pieces with a space between them, without those that are empty. */
function spaced(...pieces: readonly (Piece | false)[]): Form {
  const shown = pieces.filter((piece): piece is Piece => piece !== false && piece[0] !== '');
  return shown.flatMap((piece, index): Form => (index === 0 ? [piece] : [[' '], piece]));
}

export function labelOf(thing: Thing, ...forms: readonly Form[]): Label {
  const { id, isLit, key } = thing;
  const shown = forms.map((form) =>
    form.map(([text, style, own]): Piece => [neutralise(text).replaceAll('\n', ' '), isLit ? style : 'dim', own]),
  );
  const distinct = shown.filter((form, index) => index === 0 || widthOf(form) < widthOf(shown[index - 1] ?? []));
  return { key, id, forms: isLit ? distinct : [...distinct, []], rank: !isLit ? 0 : isTrouble(thing) ? 6 : 4 };
}

const signOf = ({ health, isRemoved }: Thing): Piece => [isRemoved ? missingSign : glyphs[health], healthStyle[health]];
/** A state that is as it should be needs only its sign. */
const troubleOf = ({ health, word }: State): Piece => [health === 'good' ? '' : word, healthStyle[health]];
const stateOf = ({ health, word }: State): Piece => [word && `${glyphs[health]} ${word}`, healthStyle[health]];

const brackets: Readonly<Record<Card['shape'], readonly [string, string]>> = {
  visitor: ['', ''],
  pill: ['( ', ' )'],
  tag: ['[', ']'],
  fence: ['┆', '┆'],
  note: ['', ''],
};

export function cardLabel(card: Card): Label {
  const { detail, health, kind, link, name, shape } = card;
  const [open, close] = brackets[shape];
  const border = isTrouble(card) ? healthStyle[health] : shape === 'pill' ? 'accent' : undefined;
  const arrow: Form = link === undefined ? [] : [[link === 'broken' ? ' ╌▸' : ' ─▸', healthStyle[link]]];
  const form = (...pieces: readonly (Piece | false)[]): Form => [
    [open, border],
    ...spaced(...pieces),
    [close, border],
    ...arrow,
  ];
  const title: Piece = [name, 'bold'];
  const sign = health !== 'unrevealed' && signOf(card);
  const fact: Piece = [detail && card.word ? `· ${detail}` : detail];
  return labelOf(
    card,
    form([kind], title, stateOf(card), fact),
    form([kind], title, isTrouble(card) ? stateOf(card) : sign, [isTrouble(card) ? fact[0] : detail]),
    // A note is there for its detail.
    ...(shape === 'note' && detail !== ''
      ? [form([kind], title, sign, [detail]), form([kind || name, 'bold'], sign, [detail]), form(sign, [detail])]
      : []),
    form([kind], title, isTrouble(card) ? stateOf(card) : sign),
    form(title, isTrouble(card) ? stateOf(card) : sign),
    form(title, sign),
  );
}

/** The sign fills as a pod starts. */
export function podSign({ health, lifecycle }: Pick<PodTile, 'health' | 'lifecycle'>): Piece {
  const isFault = health === 'broken' || (health === 'warning' && lifecycle !== 'running' && lifecycle !== 'waiting');
  return [(isFault ? undefined : lifecycleSigns[lifecycle]) ?? glyphs[health], healthStyle[health]];
}

/** A long name without a generated end is cut before it is left out. */
const shortNameCells = 12;

/** @param isRepeated  another pod beside it is in the same state, and says its word */
function podLabel(pod: PodTile, isRepeated = false): Label {
  const { detail, group, isFenced, name, restarts } = pod;
  const fence: Form = isFenced ? [['┆', 'accent']] : [];
  const form = (...pieces: readonly (Piece | false)[]): Form => [
    ...fence,
    ...spaced(podSign(pod), ...pieces),
    ...fence,
  ];
  const whole: Piece = [group === '' ? name : `${group}-${name}`];
  const [word, fact]: [Piece, Piece] = [troubleOf(pod), [detail, 'accent']];
  const count: Piece = [restarts > 0 && isTrouble(pod) ? `↺${restarts}` : '', healthStyle[pod.health]];
  const hasMore = !isRepeated && word[0] + detail !== '';
  const label = labelOf(
    pod,
    form(whole, word, count, fact),
    form([name], word, count, fact),
    ...(hasMore && detail !== '' ? [form(word, fact)] : []),
    form([name], word[0] === '' ? fact : word),
    hasMore ? form(word[0] === '' ? fact : word) : form([clip(name, shortNameCells)]),
    form(),
  );
  // A dimmed pod keeps its sign.
  return {
    ...label,
    forms: label.forms.filter((each) => each.length > 0),
    rank: label.rank + (isRepeated ? -2 : 2 * Number(detail !== '')),
  };
}

/** @returns its name, and its state and detail; undefined if it has only a name */
export function podInTwoRows(pod: PodTile): readonly [Label, Label] | undefined {
  const [word, fact]: [Piece, Piece] = [troubleOf(pod), [pod.detail, 'accent']];
  if (word[0] + fact[0] === '') return undefined;
  const below = labelOf({ ...pod, id: undefined, key: '' }, spaced(word, fact), spaced(word[0] === '' ? fact : word));
  return [podLabel({ ...pod, word: '', detail: '' }), below];
}

export function podLabels(pods: readonly PodTile[]): Label[] {
  const look = ({ detail, word }: PodTile) => `${word} ${detail}`;
  return pods.map((pod, index) => podLabel(pod, pods.findIndex((other) => look(other) === look(pod)) < index));
}

/** A machine, a kubelet, or the learner. */
export function thingLabel(thing: Thing, shortName = thing.name, style?: Style): Label {
  const sign = (thing.id !== undefined || thing.word !== '') && signOf(thing);
  const [name, short]: [Piece, Piece] = [
    [thing.name, style],
    [shortName, style],
  ];
  return labelOf(
    thing,
    spaced(sign, name, troubleOf(thing), [thing.detail, 'accent']),
    spaced(sign, short, troubleOf(thing)[0] === '' ? [thing.detail, 'accent'] : troubleOf(thing)),
    spaced(sign, short),
  );
}

export const copySign = (copy: Copy): string => (copy.isLeader && copy.health === 'good' ? '◆' : signOf(copy)[0]);

/** A copy by its name. It cannot be selected, because its sign at the component can. */
export function copyLabel(copy: Copy): Label {
  const { detail, health, isLeader, name, word } = copy;
  const style = healthStyle[health];
  const form = (...pieces: readonly Piece[]): Form => spaced([copySign(copy), style], [name, 'bold'], ...pieces);
  const label = labelOf(
    { ...copy, id: undefined, key: '' },
    form([word, style], [detail && `· ${detail}`]),
    form([word, style]),
    form(),
  );
  return { ...label, rank: label.rank + Number(isLeader) };
}

export function componentLabel(component: Component): Label {
  const { copies, detail, health, name, word } = component;
  const signs: Form =
    copies.length < 2 ? [signOf(component)] : copies.map((copy) => [copySign(copy), healthStyle[copy.health], copy.id]);
  const state: Piece =
    copies.length < 2 || health === 'good'
      ? [copies.length < 2 ? troubleOf(component)[0] : word, healthStyle[health]]
      : stateOf(component);
  const down = copies.length < 2 ? [] : copies.filter((copy) => copy.health === 'broken' || copy.health === 'warning');
  const names = down.map((copy) => copy.name).join(' ');
  const fault: Piece = [down.length > 0 ? `· ${names} ${down[0]?.word}` : '', 'bad'];
  const form = (...pieces: readonly Piece[]): Form => [...signs, [' '], ...spaced([name, 'bold'], ...pieces)];
  const isWhole = health === 'good' && down.length === 0;
  const label = labelOf(
    component,
    form(isWhole && name !== 'etcd' ? [''] : state, fault, [detail && `· ${detail}`]),
    form(isWhole ? [''] : state, fault),
    form(health === 'good' ? fault : state),
    form(),
  );
  return copies.length < 2 ? label : { ...label, id: undefined, rank: label.rank + Number(down.length > 0) };
}

const mostOutlines = 5;

export function workloadLabel(workload: Workload): Label {
  const { detail, health, kind, missing, name } = workload;
  const outlines: Piece = [missingSign.repeat(Math.min(mostOutlines, missing)), healthStyle[health]];
  const [title, state]: [Piece, Piece] = [[name, 'bold'], stateOf(workload)];
  const fact: Piece = [detail && `· ${detail}`];
  const label = labelOf(
    workload,
    spaced([kind], title, state, outlines, fact),
    spaced(title, state, outlines, fact),
    spaced(title, state, outlines),
    spaced(title, state),
    spaced(title, health !== 'unrevealed' && signOf(workload)),
  );
  return { ...label, forms: [...label.forms, []], rank: label.rank + 1 };
}
