import type { Tutor } from '../../../../../src/ui/tutor/app/tutor.ts';

/** @returns the state of the talk's script in one word; undefined unless a lesson is on the big screen */
export function activityOf({ talk }: Pick<Tutor, 'talk'>): string | undefined {
  const script = talk?.getSnapshot().value.script;
  if (script === undefined || script === 'closed') return undefined;
  const { open } = script;
  if (!('onScript' in open)) return 'travelling' in open ? 'travelling' : 'offScript';
  return 'performing' in open.onScript ? open.onScript.performing : 'resting';
}
