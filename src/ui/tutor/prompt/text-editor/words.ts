/** The built-in editor's texts. */
import type { Bilingual, Language } from '../../../../sim/lib/language.ts';

const en = {
  modified: 'modified',
  empty: 'new or empty file',
  save: 'save',
  leave: 'leave',
  search: 'search',
  cut: 'cut line',
  paste: 'paste',
  undo: 'undo',
  saveFirst: 'Save your changes?',
  yesKey: 'Y',
  yes: 'yes',
  no: 'no',
  back: 'back',
  searchFor: 'Search',
  ok: 'OK',
  saved: 'Saved',
  savedDraft: 'Saved: leave to apply it',
  notSaved: (reason: string) => `Not saved: ${reason}`,
  pasteTooLong: (size: string, limit: string) =>
    `Nothing was pasted: ${size} is over the editor's ${limit}. Paste it in parts.`,
  notFound: 'Not found',
};

const es: typeof en = {
  modified: 'modificado',
  empty: 'archivo nuevo o vacío',
  save: 'guardar',
  leave: 'salir',
  search: 'buscar',
  cut: 'cortar línea',
  paste: 'pegar',
  undo: 'deshacer',
  saveFirst: '¿Guardar los cambios?',
  yesKey: 'S',
  yes: 'sí',
  no: 'no',
  back: 'volver',
  searchFor: 'Buscar',
  ok: 'aceptar',
  saved: 'Guardado',
  savedDraft: 'Guardado: sal para aplicarlo',
  notSaved: (reason) => `No se guardó: ${reason}`,
  pasteTooLong: (size, limit) => `No se pegó nada: ${size} supera los ${limit} del editor. Pégalo por partes.`,
  notFound: 'No se encontró',
};

export const editorWords: Bilingual<typeof en> = { en, es };

/** `kubectl edit` and `systemctl edit` open a temporary file, which they apply when the editor is closed. */
export function isAppliedOnClosing(path: string): boolean {
  return /^\/tmp\/(kubectl-edit|\.#)/.test(path);
}

export function aboutSaving(path: string, refused: string | undefined, language: Language): string {
  const words = editorWords[language];
  if (refused !== undefined) return words.notSaved(refused);
  return isAppliedOnClosing(path) ? words.savedDraft : words.saved;
}
