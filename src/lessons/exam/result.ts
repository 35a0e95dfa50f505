/** The result of a practice exam, as `exam --json` prints it. */

import type { Bilingual, Language } from '../../sim/lib/language.ts';
import { curricula } from './certificates.ts';
import type { Grade } from './grade.ts';
import type { Sitting } from './sitting.ts';

/** Share of the points that the real exams ask for, in per cent. */
const NEEDED = 66;

interface GradedPart {
  readonly text: string;
  readonly isMet: boolean;
  /** For an unmet part of a task that was begun: what was found at grading. Plain text. */
  readonly found?: string;
}

export interface GradedTask {
  /** Its number, from 1. */
  readonly task: number;
  /** The task's id, as `verify` takes it. */
  readonly id: string;
  /** The first lesson to study. */
  readonly lesson: string;
  readonly study: readonly { readonly id: string; readonly title: string }[];
  /** Its share of the exam in per cent. */
  readonly weight: number;
  readonly title: string;
  readonly domain: string;
  /** `CKA/ingress`, … */
  readonly competences: readonly string[];
  /** Ids of the skills that it needs. */
  readonly skills: readonly string[];
  readonly isBegun: boolean;
  readonly isShortCut: boolean;
  /** Says which forbidden short cut was taken. */
  readonly shortCut?: string;
  /** 0…1 */
  readonly credit: number;
  /** Texts of the unmet goals, Markdown. */
  readonly unmet: readonly string[];
  /** The situation, and all its parts in order; Markdown. */
  readonly situation: string;
  readonly parts: readonly GradedPart[];
  /** The commands of one solution, and a remark on it in Markdown, which may be empty. */
  readonly solution: readonly string[];
  readonly note: string;
  /** Both as one Markdown text. */
  readonly debrief: string;
}

export interface Score {
  readonly name: string;
  readonly percent: number;
}

export interface CostlySkill {
  readonly id: string;
  readonly name: string;
  /** Points of 100. The points that a task lost are shared among its skills. */
  readonly lost: number;
}

export interface ExamResult {
  readonly certificate: string;
  /** Only for a drill, which is no whole exam: its domain, as `--domain` takes it. */
  readonly domain?: string;
  readonly seed: number;
  readonly minutes: number;
  /** How often the clock was stopped; absent if it never was. */
  readonly interruptions?: number;
  readonly percent: number;
  readonly needed: number;
  readonly domains: readonly Score[];
  /** The competences that a task practised, weakest first. A task counts for each of its competences. */
  readonly competences: readonly (Score & { readonly id: string })[];
  /** The skills that cost points, the most first. */
  readonly skills: readonly CostlySkill[];
  readonly tasks: readonly GradedTask[];
}

/** @param grades  by task; undefined for a task that was not begun */
export function resultOf(
  sitting: Sitting,
  grades: readonly (Grade | undefined)[],
  language: Language,
  allSkills: readonly { readonly id: string; readonly title: Bilingual<string> }[],
): ExamResult {
  const { certificate, interruptions, seed, minutes } = sitting;
  const tasks = sitting.tasks.map(({ domain, task, weight }, index): GradedTask => {
    const grade = grades[index];
    const { title, situation, goals, note } = task.texts[language];
    const parts = Object.entries(goals).map(([id, text]) => {
      const found = grade?.found[id]?.[language];
      return { text, isMet: grade?.unmet.includes(id) === false, ...(found && { found }) };
    });
    const [solution = []] = task.solutions;
    const study = task.study.flatMap((id) => sitting.heads.find((head) => head.id === id) ?? []);
    return {
      task: index + 1,
      id: task.id,
      lesson: task.study[0] ?? '',
      study: study.map(({ id, texts }) => ({ id, title: texts[language].title })),
      title,
      domain: domain.name,
      weight,
      competences: task.certs.filter((cert) => cert.startsWith(`${certificate}/`)),
      skills: task.skills,
      isBegun: grade !== undefined,
      isShortCut: grade?.isShortCut === true,
      ...(grade?.shortCut && { shortCut: grade.shortCut[language] }),
      credit: grade?.credit ?? 0,
      unmet: parts.filter(({ isMet }) => !isMet).map(({ text }) => text),
      situation,
      parts,
      solution,
      note,
      debrief: `\`\`\`sh\n${solution.join('\n')}\n\`\`\`\n\n${note}`.trim(),
    };
  });
  // A saved sitting may have the domains of an earlier curriculum.
  const names = new Set([...curricula[certificate].map(({ name }) => name), ...tasks.map(({ domain }) => domain)]);
  const domains = [...names].flatMap((name) => {
    const its = tasks.filter(({ domain }) => domain === name);
    return its.length === 0 ? [] : [{ name, percent: percentOf(its) }];
  });
  const competences = curricula[certificate]
    .flatMap((domain) => Object.entries(domain.competences))
    .flatMap(([word, name]) => {
      const id = `${certificate}/${word}`;
      const its = tasks.filter((task) => task.competences.includes(id));
      return its.length === 0 ? [] : [{ id, name, percent: percentOf(its) }];
    })
    .sort((a, b) => a.percent - b.percent);
  const skills = allSkills
    .map(({ id, title }) => ({ id, name: title[language], lost: pointsLost(id, tasks) }))
    .filter(({ lost }) => lost > 0)
    .sort((a, b) => b.lost - a.lost);
  return {
    certificate,
    ...(sitting.domain !== undefined && { domain: sitting.domain }),
    seed,
    minutes,
    ...(interruptions > 0 && { interruptions }),
    percent: percentOf(tasks),
    needed: NEEDED,
    domains,
    competences,
    skills,
    tasks,
  };
}

function pointsLost(skill: string, tasks: readonly GradedTask[]): number {
  const own = tasks.filter(({ skills }) => skills.includes(skill));
  const lost = own.reduce((sum, { credit, skills, weight }) => sum + ((1 - credit) * weight) / skills.length, 0);
  return Number(lost.toFixed(1));
}

function percentOf(tasks: readonly GradedTask[]): number {
  const earned = tasks.reduce((sum, { credit, weight }) => sum + credit * weight, 0);
  const possible = tasks.reduce((sum, { weight }) => sum + weight, 0);
  return Math.round((100 * earned) / Math.max(1, possible));
}
