/** The lists into which the lessons can be arranged. */
import { CERTIFICATES } from '../../../lessons/exam/certificates.ts';

/** Ways through the lessons, in the order in which they are offered. */
export const PATHS = ['pack', 'first-steps', 'talk', 'by-hand', 'on-call', ...CERTIFICATES] as const;

/** `start` has only the next lesson. `paths` and `incidents` have none: they are menus. */
export const ARRANGEMENTS = ['start', 'paths', 'incidents', 'tracks', ...PATHS] as const;
export type Arrangement = (typeof ARRANGEMENTS)[number];
