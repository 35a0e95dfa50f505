/** The notable events that the timeline marks. */
export type MarkKind = 'command' | 'ended' | 'fault' | 'goal' | 'healed' | 'leader' | 'node' | 'pod' | 'warning';
