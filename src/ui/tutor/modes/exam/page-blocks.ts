/** The blocks of a practice exam's pages. `pages.ts` fills them. */
import type { LessonOffer, Offer } from '../../../words/offer.ts';

export interface ExamPage {
  readonly id: string;
  readonly title: string;
  readonly remark: string;
  readonly blocks: readonly ExamBlock[];
}

export type ExamBlock =
  | PlanBlock
  | ScoreBlock
  | GradedBlock
  | LastExamBlock
  | EarlierScoresBlock
  | DocsBlock
  /** A task's situation and its parts, Markdown. */
  | { readonly kind: 'parts'; readonly situation: string; readonly parts: readonly TaskPart<string>[] }
  /** The terminal has keys for these. */
  | { readonly kind: 'buttons'; readonly buttons: readonly Offer[] }
  | { readonly kind: 'advice'; readonly title: string; readonly items: readonly Advice[] }
  | { readonly kind: 'command' | 'markdown' | 'rules'; readonly title: string; readonly text: string }
  | { readonly kind: 'notice'; readonly text: string };

/** The pages of the official documentation on some skills. */
export interface DocsBlock {
  readonly kind: 'docs';
  readonly title: string;
  readonly links: readonly { readonly name: string; readonly address: string }[];
}

export interface LastExamBlock {
  readonly kind: 'lastExam';
  readonly text: string;
  readonly open: Offer;
  readonly key: string;
}

export interface EarlierScoresBlock {
  readonly kind: 'earlierScores';
  readonly title: string;
  /** For each exam, its score by domain. */
  readonly exams: readonly Bars[];
}

export interface PlanBlock {
  readonly kind: 'examPlan';
  /** The whole plan in one sentence. */
  readonly summary: string;
  readonly certificates: { readonly label: string; readonly name: string; readonly choices: readonly Offer[] };
  /** All domains, and then each one alone. */
  readonly domains: { readonly label: string; readonly choices: readonly Offer[] };
  readonly tasks: Quantity & { readonly fewer: Offer; readonly more: Offer };
  readonly time: Quantity;
  readonly begin: Offer;
  /** Says what the key or the button that starts the clock will do. */
  readonly warning: { readonly forKey: string; readonly forButton: string };
  readonly weights: Bars;
}

export interface ScoreBlock {
  readonly kind: 'score';
  readonly percent: number;
  readonly needed: number;
  readonly tone: 'good' | 'warning';
  /** The label of the pass mark. */
  readonly mark: string;
  /** How far the score is from the pass mark. */
  readonly distance: string;
  /** Both percentages in a sentence. */
  readonly summary: string;
  readonly remark: string;
  readonly domains: Bars;
}

export interface GradedBlock {
  readonly kind: 'gradedTasks';
  readonly title: string;
  readonly tasks: readonly GradedRow[];
  readonly competences: Bars;
  /** The tasks that lost points, Markdown, for a medium without links to their lessons. */
  readonly repeat: { readonly title: string; readonly items: readonly string[] };
}

interface Quantity {
  readonly label: string;
  readonly value: string;
}

export interface Bars {
  readonly title: string;
  readonly bars: readonly { readonly name: string; readonly percent: number; readonly tone: BarTone }[];
  /** The percentage that fills a bar. */
  readonly full: number;
  /** The pass mark. */
  readonly needed?: number;
}

type BarTone = 'good' | 'warning' | 'working';

export interface TaskPart<Text> {
  readonly text: Text;
  readonly tone: 'broken' | 'good';
  readonly sign: string;
  /** What was found instead, plain text. */
  readonly found?: string | undefined;
}

/** A skill to practise or a lesson to study. */
export interface Advice extends LessonOffer {
  readonly about: string;
  /** The same with the command that opens it, Markdown. */
  readonly line: string;
}

/** A task of an exam as its number. */
export interface TaskChip extends Offer {
  readonly number: number;
  readonly state: 'broken' | 'flagged' | 'good' | 'new' | 'open' | 'warning';
  readonly sign?: string;
  readonly isCurrent: boolean;
}

export interface GradedRow extends TaskChip {
  readonly percent: number;
  readonly title: string;
  readonly domain: string;
  readonly points: string;
  readonly lesson: LessonOffer | undefined;
}
