/** Texts of the map of skills. */

import type { SkillState } from '../../../../../lessons/skills/learner.ts';
import type { SkillArea } from '../../../../../lessons/skills/skill.ts';
import { type Bilingual, counted } from '../../../../../sim/lib/language.ts';

const english = {
  title: 'Skills',
  byArea: 'By area',
  solidByExam: 'Solid skills',
  score: (percent: number) => `exam ${percent} %`,
  weakest: 'What to do next',
  allSolid: 'Every skill is solid. They come back when it is time to recall them.',
  areas: {
    workloads: 'Workloads',
    configuration: 'Configuration',
    network: 'Network',
    storage: 'Storage',
    scheduling: 'Scheduling',
    security: 'Security',
    nodes: 'Nodes',
    'control-plane': 'Control plane',
    'add-ons': 'Add-ons',
  } satisfies Record<SkillArea, string>,
  states: { solid: 'solid', learning: 'learning', due: 'due', new: 'new' } satisfies Record<SkillState, string>,
  rule: 'A skill is solid after two different typed exercises without help, on different days.',
  solid: (solid: number, all: number) => `${solid} of ${all} solid`,
  solidSkills: (solid: number, all: number) => `${solid} of ${counted(all, 'skill')} solid`,
  missed: 'missed last time',
  back: (days: number) => (days === 1 ? 'due tomorrow' : `due in ${days} days`),
  dueToday: 'due today',
  practise: 'practise',
  lesson: (title: string) => `lesson: ${title}`,
  lessons: 'Lessons',
};

export type SkillsWords = typeof english;

const spanish: SkillsWords = {
  title: 'Habilidades',
  byArea: 'Por área',
  solidByExam: 'Firmes',
  score: (percent) => `nota ${percent} %`,
  weakest: 'Qué hacer ahora',
  allSolid: 'Todas tus habilidades están firmes. Volverán cuando toque recordarlas.',
  areas: {
    workloads: 'Aplicaciones',
    configuration: 'Configuración',
    network: 'Red',
    storage: 'Almacenamiento',
    scheduling: 'Scheduling',
    security: 'Seguridad',
    nodes: 'Nodos',
    'control-plane': 'Control plane',
    'add-ons': 'Complementos',
  },
  states: { solid: 'firme', learning: 'en curso', due: 'toca repasar', new: 'nueva' },
  rule: 'Una habilidad queda firme tras dos ejercicios distintos en la shell, sin ayuda y en días distintos.',
  solid: (solid, all) => `${solid} de ${all} firmes`,
  solidSkills: (solid, all) => `${solid} de ${counted(all, 'habilidad firme', 'habilidades firmes')}`,
  missed: 'la última vez costó',
  back: (days) => (days === 1 ? 'toca mañana' : `toca en ${days} días`),
  dueToday: 'toca hoy',
  practise: 'practicar',
  lesson: (title) => `lección: ${title}`,
  lessons: 'Lecciones',
};

export const skillsWords: Bilingual<SkillsWords> = { en: english, es: spanish };
