/**
 * Places in the site. The first page, the list and each lesson have a static page in each language. Everything can also be named in the fragment,
 * as in `#lesson=ID&lang=es`, which browsers do not send to the server.
 */
import type { Arrangement } from '../../tutor/modes/course/arrangements.ts';
import { PLACEMENT, skillOfPractice, TODAY } from '../../tutor/modes/practice/ids.ts';

const fields = [
  'lesson',
  /** `lessons`, `sandbox`, `exam`, `notes`, or one of `shortViews`. */
  'view',
  /** The skill to practise. */
  'practice',
  /** A list other than the course, such as `practice` or `CKA`; the certificate of the exam; or the name of a new cluster for the sandbox, such as `website`. */
  'path',
  /** The seed of an incident, `today` or `new`; its level and area; the mark of the catalogue that it was drawn from. */
  'incident',
  'level',
  'area',
  'catalogue',
  /** The name of a moment that is saved in this browser. */
  'saved',
  /** The lessons of a talk, separated by commas; its length; the address for its last slide; its speaker; the secret of its room. */
  'present',
  'minutes',
  'link',
  'speaker',
  'key',
  /** The id of a step of the lesson or the talk, or its number from 1. */
  'step',
  /** One of `themes`. */
  'theme',
  'lang',
  /** The text that `share` prints. */
  'moment',
] as const;

/** The fragment names these alone, as in `#skills`. */
const shortViews = ['practice', 'placement', 'skills'];

export const themes: readonly string[] = ['light', 'dark'];

export type Link = { readonly [Field in (typeof fields)[number]]?: string | undefined };

/** The sandbox with the cluster of the first page. */
export const websiteLink: Link = { view: 'sandbox', path: 'website' };

/** @param address  relative to the site's root, without a query. Some hosts drop `.html` */
export function parseLink(address: string): Link {
  const [path = '', hash = ''] = address.split('#');
  const [, lang, list, lesson] = /^(en|es)\/(?:(lessons)|learn\/([^/.]+))?/.exec(path) ?? [];
  const values = new URLSearchParams(hash);
  const view = shortViews.find((name) => values.has(name));
  const named: Link = {
    ...(view && { view }),
    ...Object.fromEntries(fields.flatMap((field) => (values.get(field) ? [[field, values.get(field)]] : []))),
  };
  return { lang, ...(isFirstPage(named) && { lesson, view: list }), ...named };
}

/** Whether the link names no place other than the first page. */
export function isFirstPage({ incident, lesson, moment, present, saved, view }: Link): boolean {
  return (incident ?? lesson ?? moment ?? present ?? saved ?? view) === undefined;
}

/** @returns the link as a fragment; empty for an empty link */
export function formatLink(link: Link): string {
  const values = new URLSearchParams();
  const short = shortViews.find((name) => name === link.view);
  for (const field of fields) if (link[field] && !(short && field === 'view')) values.set(field, link[field]);
  const parts = [...(short && !values.has(short) ? [short] : []), ...(String(values) === '' ? [] : [String(values)])];
  return parts.length === 0 ? '' : `#${parts.join('&')}`;
}

/** @returns the address relative to the site's root: the nearest static page, and the rest as its fragment */
export function addressOf({ lang = 'en', lesson, view, ...rest }: Link): string {
  if (lesson !== undefined)
    return `${lang}/learn/${encodeURIComponent(lesson)}.html${formatLink({ step: rest.step, theme: rest.theme })}`;
  return view === 'lessons'
    ? `${lang}/lessons.html${formatLink(rest)}`
    : `${lang}/index.html${formatLink({ view, ...rest })}`;
}

/** @returns the index of the step that `step` of a link names; undefined if there is none. An id comes before a number */
export function indexOfStep(steps: readonly { readonly id: string }[], step: string): number | undefined {
  const named = steps.findIndex(({ id }) => id === step);
  const index = named < 0 && /^\d+$/.test(step) ? Number(step) - 1 : named;
  return steps[index] && index;
}

/** @param id  of a lesson or of a series of exercises */
export function linkToLesson(id: string, lang?: string): Link {
  const practice = skillOfPractice(id);
  if (practice !== undefined || id === TODAY) return { view: 'practice', practice, lang };
  return id === PLACEMENT ? { view: 'placement', lang } : { lesson: id, lang };
}

export function linkToList(list: Arrangement, lang?: string): Link {
  if (list === 'start') return { lang };
  return { view: 'lessons', path: list === 'course' ? undefined : list, lang };
}

/** @returns the start page of the docs, relative to the site's root */
export function docsAddress(lang: string): string {
  return lang === 'es' ? 'docs/index.es.html' : 'docs/index.html';
}

export function isWebAddress(text: string): boolean {
  return /^https?:\/\/[\x21-\x7e]{1,300}$/.test(text);
}

export const speakerLimit = 120;

/** Whether this can stand on a slide as the speaker's name and contact; a talk may have none. */
export function isSpeaker(text: string | undefined): boolean {
  return text === undefined || (text.trim() !== '' && text.length <= speakerLimit);
}

export function isMinutes(text: string): boolean {
  return /^[1-9]\d{0,2}$/.test(text);
}
