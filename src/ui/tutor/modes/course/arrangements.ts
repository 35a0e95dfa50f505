/** The lists that the tutor shows. */
import { CERTIFICATES } from '../../../../lessons/exam/certificates.ts';

/** Ways through the lessons that have an order of their own, which Enter follows instead of the course. */
const PATHS = ['pack', 'by-hand', 'on-call', 'projects', ...CERTIFICATES] as const;
export type Path = (typeof PATHS)[number];

/** The lists behind the first screen. */
export const LISTS = ['course', 'practice', 'present', ...PATHS] as const;
export type ListName = (typeof LISTS)[number];

/** `start` has the entries of the first screen. */
export type Arrangement = 'start' | ListName;

export function isPath(arrangement: Arrangement): arrangement is Path {
  return PATHS.some((path) => path === arrangement);
}

/** @param name  from a link. Links up to 1.2.0 may name `incidents`, or a list that is now part of the course: `first-steps`, `paths`, `talk`, `tracks` */
export function listNamed(name: string | undefined): ListName {
  return name === 'incidents' ? 'practice' : (LISTS.find((each) => each === name) ?? 'course');
}
