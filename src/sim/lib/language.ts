/** The two languages of everything that the program says in its own words. */

export const LANGUAGES = ['en', 'es'] as const;
export type Language = (typeof LANGUAGES)[number];

/** A sentence or a dictionary in both languages. The Spanish one has the type of the English one, so a missing translation is a type error. */
export type Bilingual<Words> = Readonly<Record<Language, Words>>;

/** @returns the form of a word for this count. Both languages use the singular only for 1. */
export function plural(count: number, one: string, many = `${one}s`): string {
  return count === 1 ? one : many;
}

/** @returns the number with its noun: `1 pod`, `2 pods` */
export function counted(count: number, one: string, many?: string): string {
  return `${count} ${plural(count, one, many)}`;
}
