/**
 * The messages between the page, which draws frames, and its Web Worker, which runs the tutor.
 * They are tagged by `type`, because some of them are passed on to the course page that embeds the tutor.
 */

import type { Problem } from '../../../lessons/run/manifests/syntax.ts';
import type { Language } from '../../../sim/lib/language.ts';
import type { Link } from '../site/link.ts';
import type { PageAction } from './controls.ts';
import type { Frame } from './frame.ts';

export interface WindowSize {
  /** In CSS pixels. */
  readonly width: number;
  /** The page is embedded, and has room only for a lesson's picture. */
  readonly isLow: boolean;
}

export interface Start extends WindowSize {
  readonly link: Link;
  readonly language: Language;
  /** Plain lines for a screen reader. */
  readonly isPlain: boolean;
  /** The page is part of a course page and shows only its lesson. */
  readonly isEmbedded: boolean;
  /** This browser's random name, if it follows a speaker. */
  readonly seat: string | undefined;
}

/** A text that the editor puts into the file if the learner agrees: what was left unsaved earlier, or a lesson's pattern. */
export interface Offer {
  readonly kind: 'draft' | 'pattern';
  readonly text: string;
}

/** A file in the page's editor, for which a command waits. */
export interface Editing {
  /** Stays the same while the file is saved, and when it comes back after a refusal. */
  readonly id: number;
  /** Rises each time that the editor should come to the front. */
  readonly calls: number;
  readonly path: string;
  readonly name: string;
  /** As it was opened or last saved. */
  readonly text: string;
  readonly isYaml: boolean;
  /** The file is a manifest, or the temporary file of a command such as `kubectl edit`. */
  readonly canApply: boolean;
  /** These hold for this message only. */
  readonly isApplying?: boolean;
  readonly notice?: string;
  readonly problems?: readonly Problem[];
  readonly offers?: readonly Offer[];
}

export type AfterSaving = 'apply' | 'close' | 'stay';

export type ToWorker =
  | ({ readonly type: 'start' } & Start)
  | { readonly type: 'action'; readonly action: PageAction }
  | ({ readonly type: 'resize' } & WindowSize)
  /** An embed has been scrolled into sight or out of it. */
  | { readonly type: 'sight'; readonly isInSight: boolean }
  | { readonly type: 'visibility'; readonly isHidden: boolean }
  /** For screen readers: a whole line, whether one is being typed, and Ctrl-C. */
  | { readonly type: 'line'; readonly text: string }
  | { readonly type: 'typing'; readonly isTyping: boolean }
  | { readonly type: 'interrupt' }
  /** The tab is hidden and may be closed without notice. */
  | { readonly type: 'keep' }
  /** A tap on a file in a lesson's text. Without `mayCreate`, a missing file is reported. */
  | { readonly type: 'openFile'; readonly path: string; readonly mayCreate: boolean; readonly pattern?: string }
  | { readonly type: 'edited'; readonly text: string }
  | { readonly type: 'saveEdited'; readonly text: string; readonly after: AfterSaving }
  /** Saves and closes the file, if the learner has typed in it. */
  | { readonly type: 'finishEdited' }
  /** Discards what is not saved. */
  | { readonly type: 'closeEdited' }
  /** The browser does not promise to keep the page's storage. */
  | { readonly type: 'storageRefused' }
  | { readonly type: 'exportProgress' | 'exportProject' | 'exportMoment' | 'shareMoment' }
  /** Exported progress or a saved moment. */
  | { readonly type: 'import'; readonly text: string }
  /** Files that were dropped on the page; undefined if they are too large or cannot be read. */
  | { readonly type: 'dropped'; readonly files: Dropped | undefined }
  | { readonly type: 'catchUp' };

/** The bytes of files, by their paths. */
export type Dropped = readonly (readonly [path: string, bytes: Uint8Array])[];

export type ToPage =
  /** The parts that have changed. */
  | { readonly type: 'frame'; readonly parts: Partial<Frame> }
  /** For screen readers. */
  | { readonly type: 'output' | 'prompt'; readonly text: string }
  | { readonly type: 'opened' | 'solved'; readonly lesson: string }
  /** The speaker of an embedded talk has gone past its last beat, or back before its first. */
  | { readonly type: 'ended' | 'rewound'; readonly lesson: string }
  | { readonly type: 'edit'; readonly editing: Editing | undefined }
  | { readonly type: 'download'; readonly name: string; readonly text: string | Uint8Array }
  | { readonly type: 'copy' | 'notice'; readonly text: string }
  /** The browser has refused to store a file. */
  /** Whether the browser has stored all files. Sent when that changes. */
  | { readonly type: 'stored'; readonly isStored: boolean }
  | { readonly type: 'shared'; readonly link: Link; readonly note: string }
  /** The page starts again at this link. */
  | { readonly type: 'reopen'; readonly link: Link }
  /** `text` says how the tutor failed, or where it has saved a cluster; it is usually empty. */
  | { readonly type: 'exit'; readonly text: string; readonly isStored: boolean };
