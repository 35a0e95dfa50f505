/** What a medium gives the tutor: its measures, and the things that it does in its own way. */

import type { TraceRow } from '../../../../sim/cluster/observe/trace.ts';
import type { TabPosition } from '../../../pictures/xray/position.ts';
import type { Commands } from '../../core/channel.ts';
import type { ClusterProvider } from '../../live-cluster/cluster-provider.ts';
import type { InputLine } from '../../prompt/find.ts';
import type { Note } from '../../prompt/shell/scrollback.ts';
import type { ViewModel } from './view-model.ts';

export interface ViewPort {
  /** Splits the step or the exam's task into pages that fit. @returns for each page, how many commands stand on it and before it */
  pages(model: ViewModel): readonly number[];
  /** @returns the height of the output's pane, and how many rows of the last command's output are above it unless it is scrolled */
  readonly overflow?: (model: ViewModel) => { readonly height: number; readonly above: number };
  /** Whether the answer to the learner's last line needs the picture's rows. Without it, the picture is never put away. */
  readonly isAnswerLong?: (model: ViewModel) => boolean;
  /** Whether a long output has the picture's rows now. */
  readonly isPictureAway?: () => boolean;
  /** Whether the passing of time has changed nothing that the last frame shows, apart from the lesson. Without it, each second gets a frame. */
  readonly holdsStill?: () => boolean;
  /** The recent changes are a page of the text, and no note in the output. */
  readonly hasPageOfChanges?: boolean;
  /** New terms are underlined in the text, which a remark explains once. */
  readonly underlinesTerms?: boolean;
  /** Called when the cluster or the shell has changed; the view sends `frame.requested` when it is ready to draw. */
  onChange(): void;
  /** Called when a long operation is done. */
  onLoaded?(): void;
  /** Receives output and notes as they arrive, for a view that only appends. */
  readonly echo?: (output: Note | string) => void;
  /** The view has no key that could skip a replay, so it gets all sentences at once. */
  readonly printsWholeReplays?: boolean;
  /** The cluster of the first screen until the website is open (default: an empty one). */
  readonly websiteStandIn?: ClusterProvider;
  /** @returns true if the view shows nothing of the cluster now, which then stands still */
  readonly hidesCluster?: (model: ViewModel) => boolean;
  /** Whether it can show the tutor's own editor. */
  readonly hasEditor?: boolean;
  /** Without a pager, `less` and `more` print everything. */
  readonly hasPager?: boolean;
  /** All views of the cluster stand beside the shell, as in the page. */
  readonly hasViewsBeside?: boolean;
  /** @returns whether the pane beside the shell shows the trace instead of the scene */
  readonly showsTraceAsScene?: () => boolean;
  /** Without them, the medium scrolls and selects by itself. */
  readonly measures?: Measures;
  /** Commands that this view carries out in its own way. */
  readonly commands?: Partial<Commands>;
}

/** How much of each view fits on the screen now, and where its items are, for the keys that move and scroll. */
export interface Measures {
  /** Rows inside a pane that fills the screen. */
  paneRows(): number;
  editorRows(): number;
  /** Matches in view. */
  paletteRows(line: InputLine): number;
  /** All lines of the help or the glossary. */
  windowLines(): number;
  /** Lines of the page before or after an exam, and how many of them are in view. */
  examPage(): { readonly lines: number; readonly inView: number };
  /** @returns the indexes of the list's choices that are in view while this choice is selected */
  choicesInView(selected: number): readonly number[];
  /** Rows that each line of `why` takes. */
  whyHeights(): readonly number[];
  traceHeights(rows: readonly TraceRow[]): readonly number[];
  /** Height and scroll position of the shell's output. */
  output(): { readonly height: number; readonly offset: number };
  /** @param distance  gives the rows to move down, from the rows in view. @returns the position in the X-ray's tab after that move */
  tabPositionAfter(distance: (inView: number) => number): TabPosition;
  /** @returns the subject of the selected link in the X-ray's tab */
  markedLink(): string | undefined;
}
