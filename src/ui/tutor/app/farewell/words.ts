import { type Bilingual, counted } from '../../../../sim/lib/language.ts';

const english = {
  done: 'Done:',
  next: 'Next:',
  project: 'Project:',
  exam: 'Exam:',
  onCall: 'On call:',
  practice: 'Practice:',
  comeBack: 'To come back:',
  lessons: (count: number) => counted(count, 'lesson'),
  stages: (count: number) => counted(count, 'stage'),
  exercises: (count: number) => counted(count, 'exercise'),
  incidents: (count: number) => counted(count, 'incident'),
  examTasks: (count: number) => counted(count, 'exam task'),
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
  lessons: (count: number) => counted(count, 'lección', 'lecciones'),
  stages: (count: number) => counted(count, 'etapa'),
  exercises: (count: number) => counted(count, 'ejercicio'),
  incidents: (count: number) => counted(count, 'incidente'),
  examTasks: (count: number) => counted(count, 'tarea de examen', 'tareas de examen'),
  atStep: (lesson, step) => `${lesson}, paso ${step}`,
  today: (exercises) => `${exercises} hoy`,
  tomorrow: (exercises) => `${exercises} mañana`,
};

export const farewellWords: Bilingual<typeof english> = { en: english, es: spanish };
