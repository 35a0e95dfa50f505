/** Why a thing stands out at this moment. A medium only chooses how that looks. */
import { isTrouble, type Thing } from '../facts/thing.ts';
import type { Arranged } from './cluster-scene.ts';

const moments = ['beat', 'cause', 'mended'] as const;
const attentions = ['changed', 'read', 'named'] as const;

export type Emphasis = (typeof attentions | typeof moments)[number];

/** @returns the strongest first */
export function emphasesOf(key: string, { attention, notes }: Arranged): Emphasis[] {
  return [
    ...moments.filter((wanted) => notes.some(({ at, moment }) => at === key && moment === wanted)),
    ...attentions.filter((kind) => attention[kind].includes(key)),
  ];
}

/** For a medium that shows one emphasis at a time. */
export function emphasisOf(key: string, scene: Arranged): Emphasis | undefined {
  return emphasesOf(key, scene)[0];
}

/** On the stage, only the subject, the trouble and the thing that acts are solid. */
export function isSolid(thing: Thing, scene: Arranged): boolean {
  const { solid } = scene.attention;
  return (
    solid === undefined || solid.includes(thing.key) || isTrouble(thing) || emphasisOf(thing.key, scene) === 'beat'
  );
}

/** Whether the last command's selector has left this pod out. */
export function isPassedOver({ details, key, shape }: Thing, { attention }: Arranged): boolean {
  const lacks = (pair: string) => !details.some(({ name, value }) => `${name}=${value}` === pair);
  return shape === 'pod' && !attention.read.includes(key) && attention.picked.some(lacks);
}
