/** The blocks that pages and menus are made of. */
import type { SkillState } from '../../../lessons/skills/learner.ts';
import type { Station } from '../../tutor/lessons/stations.ts';
import type { ChartBlock } from '../chart/shapes.ts';
import type { Button, Card, PageAction } from './controls.ts';
import type { Rich } from './rich.ts';
import type { Thumbnail } from './thumbnail.ts';

export type PageBlock =
  | { readonly kind: 'cards' | 'rows'; readonly title?: string; readonly cards: readonly Card[] }
  | { readonly kind: 'buttons'; readonly buttons: readonly Button[] }
  | ListBlock
  | SkillsBlock
  | ExamBlock
  | DocsBlock;

export type BlockOf<Kind> = Extract<PageBlock, { kind: Kind }>;

type ListBlock =
  | { readonly kind: 'continue'; readonly reason: string; readonly lesson: LessonCard; readonly button: string }
  /** The quiet rows of the first list. All lessons unfold below them, also without scripts. */
  | {
      readonly kind: 'places';
      readonly cards: readonly (Card & { readonly icon: string })[];
      readonly all: Pick<Fold, 'remark' | 'title'> & { readonly folds: readonly Fold[] };
    }
  | { readonly kind: 'paths'; readonly title?: string; readonly paths: readonly PathCard[] }
  /** On a line, unless they are the results of a search. */
  | { readonly kind: 'lessons'; readonly lessons: readonly LessonCard[]; readonly isLine: boolean }
  | { readonly kind: 'folds'; readonly folds: readonly Fold[]; readonly columns: 1 | 2 };

export interface LessonCard extends Card {
  readonly thumbnail?: Thumbnail;
  readonly state: 'done' | 'new' | 'started';
  readonly sign: string;
}

export interface PathCard extends Card {
  readonly stations: readonly Station[];
}

/** A group of lessons that opens on a click, also without scripts. */
export interface Fold {
  readonly title: string;
  readonly remark: string;
  readonly thumbnail?: Thumbnail;
  readonly stations: readonly Station[];
  readonly isOpen: boolean;
  readonly lessons: readonly LessonCard[];
}

type SkillsBlock =
  | {
      readonly kind: 'skillTotals';
      readonly states: readonly { readonly state: SkillState; readonly label: string; readonly count: number }[];
      /** `share` is from 0 to 1. */
      readonly exams: readonly { readonly name: string; readonly remark: string; readonly share: number }[];
    }
  | { readonly kind: 'weakSkills'; readonly title: string; readonly skills: readonly SkillCard[] }
  | {
      readonly kind: 'skillAreas';
      readonly title: string;
      readonly isOpen: boolean;
      readonly areas: readonly {
        readonly title: string;
        readonly remark: string;
        readonly skills: readonly SkillCard[];
      }[];
    };

export interface SkillCard {
  readonly title: string;
  readonly state: SkillState;
  readonly stateName: string;
  /** Its state and when it is due. */
  readonly remark: string;
  readonly practise: Button;
  /** What to do next: its practice, or a lesson. */
  readonly next: Button;
  readonly lessons: readonly LessonCard[];
}

type ExamBlock =
  | {
      readonly kind: 'examPlan';
      /** The whole choice in one sentence, for screen readers. */
      readonly summary: string;
      readonly certificates: { readonly label: string; readonly name: string; readonly choices: readonly Button[] };
      readonly tasks: Quantity & { readonly fewer: Button; readonly more: Button };
      readonly time: Quantity;
      readonly begin: Button;
      readonly warning: string;
      readonly weights: Bars;
    }
  | {
      readonly kind: 'score';
      readonly percent: number;
      readonly needed: number;
      readonly mark: string;
      readonly verdict: string;
      readonly remark: string;
      readonly domains: Bars;
    }
  | ({ readonly kind: 'bars' } & Bars)
  | { readonly kind: 'gradedTasks'; readonly title: string; readonly tasks: readonly GradedRow[] }
  | { readonly kind: 'chips'; readonly label: string; readonly back: Button; readonly chips: readonly Chip[] }
  | {
      readonly kind: 'parts';
      readonly situation: readonly Rich[];
      readonly parts: readonly { readonly text: readonly Rich[]; readonly isMet: boolean }[];
    };

interface Quantity {
  readonly label: string;
  readonly value: string;
}

export interface Bars {
  readonly title: string;
  readonly bars: readonly { readonly name: string; readonly percent: number }[];
  /** The percentage that fills a bar. */
  readonly full: number;
  /** The pass mark. */
  readonly needed?: number;
}

export type Outcome = 'broken' | 'good' | 'warning';

/** A task of an exam as its number. */
export interface Chip {
  readonly number: number;
  readonly state: Outcome | 'flagged' | 'new' | 'open';
  /** Number and state in words. */
  readonly label: string;
  readonly isCurrent: boolean;
}

export interface GradedRow {
  readonly number: number;
  readonly outcome: Outcome;
  readonly title: string;
  readonly domain: string;
  readonly points: string;
  readonly action: PageAction;
  readonly lesson?: Button | undefined;
}

type DocsBlock =
  /** `index` is the address of the file that it searches, from the site's root. */
  | {
      readonly kind: 'docsSearch';
      readonly label: string;
      readonly none: string;
      readonly failed: string;
      readonly index: string;
    }
  | { readonly kind: 'docsIndex'; readonly label: string; readonly groups: readonly DocsGroup[] }
  | ({ readonly kind: 'docsCards' } & DocsGroup)
  /** A static page does not know its width, so the style sheet chooses. */
  | { readonly kind: 'docsChart'; readonly wide: ChartBlock; readonly narrow: ChartBlock }
  /** A request that ends at a pod which is gone. */
  | { readonly kind: 'lostRequest' };

export interface DocsGroup {
  readonly title: string;
  readonly links: readonly DocsLink[];
}

export interface DocsLink {
  readonly label: string;
  readonly href: string;
  readonly about?: string;
  readonly isCurrent?: boolean;
  readonly children?: readonly DocsLink[];
}
