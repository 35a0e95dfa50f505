/** The event with which a lesson's or an exam's machine asks the tutor to carry out a command. */
export interface EffectRequest<Effect extends string> {
  readonly type: 'effect.requested';
  readonly effect: Effect;
}

export function requestEffect<Effect extends string>(effect: Effect): EffectRequest<Effect> {
  return { type: 'effect.requested', effect };
}
