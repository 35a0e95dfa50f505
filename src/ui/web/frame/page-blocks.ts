/** The blocks that pages and menus are made of. */

import type { CloseUp } from '../../pictures/close-ups/close-up.ts';
import type { Standing } from '../../tutor/modes/course/lesson-summary.ts';
import type {
  EarlierScoresBlock,
  GradedBlock,
  LastExamBlock,
  PlanBlock,
  ScoreBlock,
  TaskChip,
  TaskPart,
} from '../../tutor/modes/exam/page-blocks.ts';
import type { ListRow } from '../../tutor/modes/home/lists/row.ts';
import type { SkillsView } from '../../tutor/modes/home/skills/view.ts';
import type { ChartBlock } from './chart.ts';
import type { Button, Card, PageAction } from './controls.ts';
import type { Drawing } from './drawing.ts';
import type { Rich } from './rich.ts';

export type PageBlock =
  | { readonly kind: 'cards' | 'rows'; readonly title?: string; readonly cards: readonly Card[] }
  | { readonly kind: 'buttons'; readonly buttons: readonly Button[] }
  | { readonly kind: 'list'; readonly rows: readonly PageRow[] }
  | { readonly kind: 'skills'; readonly view: SkillsView; readonly areAreasOpen: boolean }
  | ExamBlock
  | DocsBlock;

export type BlockOf<Kind> = Extract<PageBlock, { kind: Kind }>;

export type PageRow = GroupRow | LinkRow;

interface RowBase extends Pick<ListRow, 'advice' | 'figure' | 'name' | 'note' | 'startsSection'> {
  readonly about: readonly Rich[];
  /** The page scrolls to this row, and the arrow keys begin at it. */
  readonly isSelected?: boolean;
}

export interface LinkRow extends RowBase {
  readonly kind: 'choice';
  readonly action: PageAction;
  readonly standing?: Standing;
  /** For screen readers. */
  readonly standingName?: string;
  /** The one thing to do next. */
  readonly isHighlighted?: boolean;
}

/** It unfolds on a click, also without scripts. */
export interface GroupRow extends RowBase {
  readonly kind: 'group';
  readonly isOpen: boolean;
  /** If there are any, their signs replace the figure. */
  readonly standings: readonly Standing[];
  readonly rows: readonly PageRow[];
  readonly picture?: ChapterPicture | undefined;
}

export type ChapterPicture =
  | { readonly kind: 'closeUp'; readonly closeUp: CloseUp }
  | { readonly kind: 'drawing'; readonly drawing: Drawing };

/** By the chapter's id. */
export type ChapterPictures = Readonly<Record<string, ChapterPicture>>;

type ExamBlock =
  | PlanBlock
  | ScoreBlock
  | GradedBlock
  | LastExamBlock
  | EarlierScoresBlock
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
