/** The scores of earlier exams and drills, in words and by domain. */

import { curricula } from '../../../../lessons/exam/certificates.ts';
import { EXAMS, examNameOf } from '../../../../lessons/exam/plan.ts';
import { dayOf } from '../../../../lessons/skills/memory.ts';
import { neutraliseLine } from '../../../words/line.ts';
import type { ExamScore } from '../../saving/progress/exam-scores.ts';
import type { ExamWords } from './words.ts';

/** How the learner has done in the exams and drills of one certificate. */
export interface CertificateScores {
  readonly certificate: string;
  readonly title: string;
  /** Of the last exam. A drill is no exam. */
  readonly lastPercent: number | undefined;
  /** The last exam in words. */
  readonly summary: string;
  /** All domains of the curriculum, each with its last scores in exams and drills, the newest first. */
  readonly domains: readonly { readonly name: string; readonly scores: readonly DomainScore[] }[];
}

interface DomainScore {
  readonly percent: number;
  readonly tone: 'good' | 'warning';
}

/** So many fit beside the longest name of a domain in 80 columns. */
const scoresPerDomain = 4;
const DAY_MS = 86_400_000;

/** @param scores  the newest first. @returns only the certificates that have a score */
export function scoresByDomain(scores: readonly ExamScore[], exam: ExamWords): CertificateScores[] {
  return EXAMS.flatMap((certificate) => {
    const own = scores.filter((score) => score.certificate === certificate);
    if (own.length === 0) return [];
    const last = own.find(({ domain }) => domain === undefined);
    const passed = last && last.percent >= last.needed ? ` · ${exam.passed}` : '';
    return {
      certificate,
      title: exam.scoresByDomain(certificate),
      lastPercent: last?.percent,
      summary: last ? `${exam.lastExam}: ${describeScore(last, exam)}${passed}` : exam.onlyDrills,
      domains: curricula[certificate].map(({ name }) => ({ name, scores: scoresOfDomain(name, own) })),
    };
  });
}

function scoresOfDomain(name: string, scores: readonly ExamScore[]): DomainScore[] {
  const all = scores.flatMap(({ domains, needed }) =>
    domains.filter((each) => each.name === name).map(({ percent }) => ({ percent, tone: toneOf(percent, needed) })),
  );
  return all.slice(0, scoresPerDomain);
}

/** @returns such as `2027-01-04 · CKA, 16 tasks · 81 %` */
export function describeScore(score: ExamScore, exam: ExamWords): string {
  const day = new Date(dayOf(score.at) * DAY_MS).toISOString().slice(0, 10);
  const facts = [day, exam.shortSize(examNameOf(score), score.tasks), `${score.percent} %`];
  // Imported progress may come from a stranger.
  return neutraliseLine([...facts, ...(score.interruptions ? [exam.wasInterrupted] : [])].join(' · '));
}

export function toneOf(percent: number, needed: number): 'good' | 'warning' {
  return percent >= needed ? 'good' : 'warning';
}
