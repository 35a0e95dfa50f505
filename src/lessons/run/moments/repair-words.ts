/** The few words in which a repair is told. */
import type { Bilingual } from '../../../sim/lib/language.ts';

const english = {
  added: (what: string) => `${what} added`,
  removed: (what: string) => `${what} removed`,
  changed: (what: string) => `${what} changed`,
  ran: (command: string) => `ran ${command}`,
  created: 'created',
  deleted: 'deleted',
  started: 'stopped → running',
  more: (count: number) => ` and ${count} more`,
  temporary: ' for a while',
};

export type RepairWords = typeof english;

/** A participle would have to agree with the gender and number of a field's name. */
const spanish: RepairWords = {
  added: (what) => `añadiste ${what}`,
  removed: (what) => `quitaste ${what}`,
  changed: (what) => `cambiaste ${what}`,
  ran: (command) => `ejecutaste ${command}`,
  created: 'creado',
  deleted: 'borrado',
  started: 'parado → en marcha',
  more: (count) => ` y ${count} más`,
  temporary: ' por un rato',
};

export const spanishFeminine: RepairWords = { ...spanish, created: 'creada', deleted: 'borrada' };

export const repairWords: Bilingual<RepairWords> = { en: english, es: spanish };
