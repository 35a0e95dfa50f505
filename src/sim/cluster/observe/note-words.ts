/** The sentences of the trace's notes. Log messages of components and names of requests are not translated. */

import type { Note, NoteOf, NoteValues } from '../../kernel/note.ts';
import type { Bilingual, Language } from '../../lib/language.ts';

type NoteWords = { readonly [Kind in keyof NoteValues]: (note: NoteOf<Kind>) => string };

const english: NoteWords = {
  processStarted: () => 'starts',
  processEnded: ({ how }) => `ends (${how})`,
  wroteAllRules: () => 'writes all of its rules',
  wroteRules: ({ services, more }) =>
    `writes the rules of ${services.join(', ')}${more > 0 ? ` and ${more} more` : ''}`,
  admitted: ({ verb, resource, key, user }) => `admitted: ${verb} ${resource} ${key} for ${user}`,
  deniedByAdmission: ({ message }) => `denied by admission: ${message}`,
  nodeRegistered: ({ node }) => `node ${node} has registered`,
  readinessChanged: ({ container, pod, isReady }) =>
    `container ${container} of pod ${pod} is ${isReady ? 'ready' : 'not ready'}`,
  containerEnded: ({ container, pod, how }) => `container ${container} of pod ${pod} ended: ${how}`,
  etcdBecameLeader: ({ term }) => `Became leader at term ${term}`,
  etcdLostLeadership: ({ term }) => `Is no longer leader at term ${term}`,
  etcdReady: ({ member }) => `Ready to serve clients as ${member}`,
  etcdStopped: () => 'Stopped',
};

const spanish: NoteWords = {
  processStarted: () => 'arranca',
  processEnded: ({ how }) => `termina (${how})`,
  wroteAllRules: () => 'escribe todas sus reglas',
  wroteRules: ({ services, more }) => `escribe las reglas de ${services.join(', ')}${more > 0 ? ` y ${more} más` : ''}`,
  admitted: ({ verb, resource, key, user }) => `admitido: ${verb} ${resource} ${key} de ${user}`,
  deniedByAdmission: ({ message }) => `rechazado en la admisión: ${message}`,
  nodeRegistered: ({ node }) => `el nodo ${node} se registró`,
  readinessChanged: ({ container, pod, isReady }) =>
    `el contenedor ${container} del pod ${pod} ${isReady ? 'está' : 'no está'} listo`,
  containerEnded: ({ container, pod, how }) => `el contenedor ${container} del pod ${pod} terminó: ${how}`,
  etcdBecameLeader: ({ term }) => `es el líder del mandato ${term}`,
  etcdLostLeadership: ({ term }) => `ya no es el líder del mandato ${term}`,
  etcdReady: ({ member }) => `listo para los clientes como ${member}`,
  etcdStopped: () => 'detenido',
};

const noteWords: Bilingual<NoteWords> = { en: english, es: spanish };

export function noteText(note: Note, language: Language = 'en'): string {
  return typeof note === 'string' ? note : sentenceOf(note, noteWords[language]);
}

function sentenceOf<Kind extends keyof NoteValues>(note: NoteOf<Kind>, words: NoteWords): string {
  return words[note.kind](note);
}
