/** The few forms of the arrangement by node, and the choice among them. Nothing that a command only reads has a say in it. */
import type { SceneRoom } from '../../parts/room.ts';

/** The rows of each band of the picture, from top to bottom. */
export interface Bands {
  /** The visitor, and what it calls. */
  readonly way: number;
  /** From the Service to the nodes. */
  readonly wires: number;
  /** In a node's frame, for its pods and its own details. */
  readonly inside: number;
  /** Without this row, a node's programs stand in its lower edge. */
  readonly parts: number;
  /** From the nodes to the API server. */
  readonly bus: number;
  /** In three rows, the components are boxes. */
  readonly plane: number;
  /** The notes, and what stands on no node. */
  readonly foot: number;
}

/** `inside` and `foot` are the least. A form with `hasOneSetOfLines` has its wires or its bus, whichever the subject needs more. */
type Form = Omit<Bands, 'way'> & { readonly hasOneSetOfLines?: true };

const forms: readonly Form[] = [
  { wires: 2, inside: 3, parts: 1, bus: 2, plane: 3, foot: 3 },
  { wires: 1, inside: 2, parts: 1, bus: 1, plane: 1, foot: 2 },
  { wires: 1, inside: 2, parts: 0, bus: 1, plane: 1, foot: 2 },
  { wires: 1, inside: 1, parts: 0, bus: 1, plane: 1, foot: 1 },
  { wires: 1, inside: 1, parts: 0, bus: 1, plane: 1, foot: 1, hasOneSetOfLines: true },
  { wires: 0, inside: 1, parts: 0, bus: 0, plane: 1, foot: 1 },
  { wires: 0, inside: 1, parts: 0, bus: 0, plane: 1, foot: 2 },
];

const frameRows = 2;

/** What a scene asks of a form. */
export interface Needs {
  readonly hasWay: boolean;
  readonly hasWires: boolean;
  readonly isClosed: boolean;
  /** The components have the width for their boxes. */
  readonly hasBoxes: boolean;
  /** The rows that the fullest node needs now, and the most that a node ever gets. */
  readonly inside: number;
  readonly mostInside: number;
  /** The rows that must be said below the picture; undefined if the picture keeps no rows there. */
  readonly foot: number | undefined;
}

/**
 * Takes the first form that is still allowed and has the rows that the scene needs, or else as many of them as any form has.
 * @returns undefined if the room is too low for a node's frame and the control plane
 */
export function bandsFor(needs: Needs, { height, held }: Pick<SceneRoom, 'height' | 'held'>): Bands | undefined {
  const allowed = forms.flatMap((form, index) => {
    const bands = bandsOf(form, needs, height);
    return bands ? [{ bands, index }] : [];
  });
  // A form that was held in a higher room may not fit in this one.
  const left = allowed.filter(({ index }) => index >= Math.min(held?.form ?? 0, allowed.at(-1)?.index ?? 0));
  const having = (some: typeof left, band: 'foot' | 'inside') => {
    const enough = Math.min(needs[band] ?? 0, Math.max(...some.map(({ bands }) => bands[band])));
    return some.filter(({ bands }) => bands[band] >= enough);
  };
  const [chosen] = having(having(left, 'foot'), 'inside');
  if (!chosen) return needs.foot === undefined ? undefined : bandsFor({ ...needs, foot: undefined }, { height });
  if (held) held.form = Math.max(held.form, chosen.index);
  return chosen.bands;
}

export function heightOf({ bus, foot, inside, parts, plane, way, wires }: Bands): number {
  return way + wires + frameRows + inside + parts + bus + plane + foot;
}

/** Spare rows go to the nodes first, and the rest to the foot. */
function bandsOf(form: Form, needs: Needs, height: number): Bands | undefined {
  const { hasBoxes, hasWay, hasWires, isClosed } = needs;
  // While the control plane is closed, the requests are the subject. Once it is open, its messages are.
  const prefersWires = hasWires && isClosed;
  const least: Bands = {
    way: Number(hasWay),
    wires: hasWires && (prefersWires || !form.hasOneSetOfLines) ? form.wires : 0,
    inside: form.inside,
    parts: isClosed ? 0 : form.parts,
    bus: prefersWires && form.hasOneSetOfLines ? 0 : form.bus,
    plane: hasBoxes ? form.plane : 1,
    foot: needs.foot === undefined ? 0 : form.foot,
  };
  const spare = height - heightOf(least);
  if (spare < 0) return undefined;
  const inside = Math.min(needs.mostInside, least.inside + spare);
  return { ...least, inside, foot: least.foot + spare - (inside - least.inside) };
}
