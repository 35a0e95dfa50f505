/** The controls of a picture, as data. A touch runs a real command in the shell, and the picture follows from the simulation. */

export interface Touch {
  /** What the command does, for a tooltip and for screen readers: `Add a replica to web`. */
  readonly label: string;
  /** What its button says away from its thing. It begins with a verb, so that nobody reads it as a state: `stop kubelet`. */
  readonly verb: string;
  readonly line: string;
}

interface Placed {
  /**
   * What the control belongs to: a machine (`node-1`), a component (`cp-1/etcd`), an object (`pod/default/web-x`), or a key of the close-up (`write`).
   * A close-up draws the control at that place.
   */
  readonly at: string;
  /** A word or two that name it in a row of controls. */
  readonly name: string;
  /** A lesson has listed it, so the terminal offers it too. In the page, it stands below the picture if its thing has no room for it. */
  readonly isListed?: boolean;
}

export interface Switch extends Placed, Touch {
  readonly kind: 'switch';
  readonly isOn: boolean;
}

export interface Replicas extends Placed {
  readonly kind: 'replicas';
  readonly count: number;
  /** Undefined at the end of the range. */
  readonly fewer: Touch | undefined;
  readonly more: Touch | undefined;
}

/** `send` is any other command, such as a write or a request. */
export interface Press extends Placed, Touch {
  readonly kind: 'delete' | 'send';
  /** The short name of the pod on which a lesson's button sits. */
  readonly pod?: string;
}

export type PictureControl = Press | Replicas | Switch;

/** A button of a control. Its key stays the same while the command changes, so a second press of + adds a second replica. */
export interface ControlButton extends Touch {
  readonly key: string;
}

export function buttonOf(control: Press | Switch): ControlButton {
  const { at, kind, label, line, name, verb } = control;
  return { key: `${kind} ${at} ${name}`, label, line, verb };
}

export function stepOf(control: Replicas, side: 'fewer' | 'more'): ControlButton | undefined {
  const touch = control[side];
  return touch && { ...touch, key: `${side} ${control.at}` };
}

/** A touch acts in the present, so a picture of another moment offers only the controls that exist now too. */
export function stillUsable(controls: readonly PictureControl[], present: readonly PictureControl[]): PictureControl[] {
  const keys = new Set(present.flatMap(buttonsOf).map(({ key }) => key));
  return controls.filter((control) => buttonsOf(control).some(({ key }) => keys.has(key)));
}

export function buttonsOf(control: PictureControl): ControlButton[] {
  if (control.kind !== 'replicas') return [buttonOf(control)];
  return [stepOf(control, 'fewer') ?? [], stepOf(control, 'more') ?? []].flat();
}

/**
 * The controls for a row below a picture. Of those that every pod has, only the first pod's are there.
 * @param drawnKeys  of the buttons in the picture
 */
export function controlsLeftOut(controls: readonly PictureControl[], drawnKeys: readonly string[]): PictureControl[] {
  const sortOf = (control: PictureControl) =>
    control.kind === 'delete' ? control.kind : control.kind === 'send' && control.pod ? control.name : control;
  const isDrawn = (control: PictureControl) => buttonsOf(control).some(({ key }) => drawnKeys.includes(key));
  const seen = new Set(controls.filter(isDrawn).map(sortOf));
  return controls.filter((control) => !seen.has(sortOf(control)) && seen.add(sortOf(control)));
}

/** `Write` becomes `write`. A first word with further capitals is a name, and stays. */
export function asVerb(name: string): string {
  return name.replace(/^\p{Lu}(?=\p{Ll}*(\s|$))/u, (first) => first.toLowerCase());
}

/** Away from its pod, a button names it: `Hang x4k2p`. */
export function nameAway({ name, pod }: Press): string {
  return pod ? `${name} ${pod}` : name;
}

interface Seat {
  readonly id?: string | undefined;
  readonly key: string;
  readonly name: string;
  readonly shape: string;
  readonly copies?: readonly { readonly key: string }[];
}

/** @returns the controls that sit on a thing of the scene. A component with one copy has the switch of that copy */
export function controlsAt(
  controls: readonly PictureControl[],
  { copies, id, key, name, shape }: Seat,
): PictureControl[] {
  // The kube-proxy beside a Service is drawn a second time, under a key of its own.
  const isProgram = shape === 'component' && copies === undefined;
  const place = shape === 'node' ? name : ((copies?.length === 1 ? copies[0]?.key : isProgram ? id : undefined) ?? key);
  return controls.filter(({ at }) => at === place);
}
