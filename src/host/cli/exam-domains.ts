/** The values of `exam --domain`. */
import { curricula } from '../../lessons/exam/certificates.ts';
import { EXAMS, type ExamPlan } from '../../lessons/exam/plan.ts';

export function domainWordsOf(certificate: ExamPlan['certificate']): string[] {
  return curricula[certificate].map(({ words }) => words[0]);
}

/** The table of `exam --help`. */
export function domainRows(): [string, string][] {
  return EXAMS.map((certificate) => [certificate.toLowerCase(), domainWordsOf(certificate).join(', ')]);
}
