import { count } from '../close-ups/plural.ts';
import type { Language } from '../text/language.ts';

const counted = (one: string, many: string) => (number: number) => count(number, one, many);

const english = {
  done: 'Done:',
  next: 'Next:',
  project: 'Project:',
  exam: 'Exam:',
  onCall: 'On call:',
  practice: 'Practice:',
  comeBack: 'To come back:',
  lessons: counted('lesson', 'lessons'),
  stages: counted('stage', 'stages'),
  exercises: counted('exercise', 'exercises'),
  incidents: counted('incident', 'incidents'),
  examTasks: counted('exam task', 'exam tasks'),
  atStep: (lesson: string, step: number) => `${lesson}, step ${step}`,
  today: (exercises: string) => `${exercises} today`,
  tomorrow: (exercises: string) => `${exercises} tomorrow`,
};

const spanish: typeof english = {
  done: 'Hecho:',
  next: 'Siguiente:',
  project: 'Proyecto:',
  exam: 'Examen:',
  onCall: 'De guardia:',
  practice: 'Práctica:',
  comeBack: 'Para volver:',
  lessons: counted('lección', 'lecciones'),
  stages: counted('etapa', 'etapas'),
  exercises: counted('ejercicio', 'ejercicios'),
  incidents: counted('incidente', 'incidentes'),
  examTasks: counted('tarea de examen', 'tareas de examen'),
  atStep: (lesson, step) => `${lesson}, paso ${step}`,
  today: (exercises) => `${exercises} hoy`,
  tomorrow: (exercises) => `${exercises} mañana`,
};

export const farewellWords: Readonly<Record<Language, typeof english>> = { en: english, es: spanish };
