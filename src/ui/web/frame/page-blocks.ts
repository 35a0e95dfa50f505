/** The blocks that pages and menus are made of. */

import type { Station } from '../../tutor/lessons/stations.ts';
import type { GradedBlock, PlanBlock, ScoreBlock, TaskChip, TaskPart } from '../../tutor/views/exam-blocks.ts';
import type { LessonCard } from '../../tutor/views/lesson-card.ts';
import type { SkillsView } from '../../tutor/views/skills.ts';
import type { ChartBlock } from '../chart/shapes.ts';
import type { Button, Card } from './controls.ts';
import type { Rich } from './rich.ts';
import type { Thumbnail } from './thumbnail.ts';

export type PageBlock =
  | { readonly kind: 'cards' | 'rows'; readonly title?: string; readonly cards: readonly Card[] }
  | { readonly kind: 'buttons'; readonly buttons: readonly Button[] }
  | ListBlock
  | { readonly kind: 'skills'; readonly view: SkillsView; readonly areAreasOpen: boolean }
  | ExamBlock
  | DocsBlock;

export type BlockOf<Kind> = Extract<PageBlock, { kind: Kind }>;

type ListBlock =
  | {
      readonly kind: 'continue';
      readonly reason: string;
      readonly lesson: Card & { readonly thumbnail: Thumbnail | undefined };
      readonly button: string;
    }
  /** The quiet rows of the first list. All lessons unfold below them, also without scripts. */
  | {
      readonly kind: 'places';
      readonly cards: readonly (Card & { readonly icon: string })[];
      readonly all: Pick<Fold, 'remark' | 'title'> & { readonly folds: readonly Fold[] };
    }
  | { readonly kind: 'paths'; readonly title?: string; readonly paths: readonly PathCard[] }
  /** On a line, unless they are the results of a search. */
  | { readonly kind: 'lessons'; readonly lessons: readonly PicturedLesson[]; readonly isLine: boolean }
  | { readonly kind: 'folds'; readonly folds: readonly Fold[]; readonly columns: 1 | 2 };

export interface PicturedLesson extends LessonCard {
  readonly about?: string;
  readonly thumbnail?: Thumbnail;
}

export interface PathCard extends Card {
  readonly stations: readonly Station[];
}

/** A group of lessons that opens on a click, also without scripts. */
export interface Fold {
  readonly title: string;
  readonly remark: string;
  readonly thumbnail?: Thumbnail | undefined;
  readonly stations: readonly Station[];
  readonly isOpen: boolean;
  readonly lessons: readonly PicturedLesson[];
}

type ExamBlock =
  | PlanBlock
  | ScoreBlock
  | GradedBlock
  | { readonly kind: 'chips'; readonly label: string; readonly back: Button; readonly chips: readonly TaskChip[] }
  | {
      readonly kind: 'parts';
      readonly situation: readonly Rich[];
      readonly parts: readonly TaskPart<readonly Rich[]>[];
    };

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
