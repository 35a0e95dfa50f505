/**
 * The messages between the page, which has the screen and the storage, and its Web Worker, which runs the tutor.
 * They are tagged by `type`, because some of them are passed on to the course page that embeds the tutor.
 */
import type { FollowerReport, SpeakerPosition } from '../tutor/present/room.ts';
import type { Link } from './link.ts';

export type PageLanguage = 'en' | 'es';

export interface StoredFile {
  readonly text: string;
  readonly changedAtMs: number;
}

export interface Start {
  readonly link: Link;
  readonly language: PageLanguage;
  /** What earlier visits have saved, by path. */
  readonly files: ReadonlyMap<string, StoredFile>;
  readonly width: number;
  readonly height: number;
  /** Plain lines for a screen reader. */
  readonly isPlain: boolean;
  /** The page is part of a course page and shows only its lesson. */
  readonly isEmbedded: boolean;
}

export type ToWorker =
  | ({ readonly type: 'start' } & Start)
  | { readonly type: 'typed'; readonly text: string }
  | { readonly type: 'resize'; readonly width: number; readonly height: number }
  /** `rows` is the text on the screen. */
  | { readonly type: 'tap'; readonly row: number; readonly column: number }
  | { readonly type: 'scroll'; readonly rows: number }
  /** For screen readers: a whole line, whether one is being typed, and Ctrl-C. */
  | { readonly type: 'line'; readonly text: string }
  | { readonly type: 'typing'; readonly isTyping: boolean }
  | { readonly type: 'interrupt' }
  /** Another tab has changed or removed a file. */
  | { readonly type: 'file'; readonly path: string; readonly file: StoredFile | undefined }
  /** The tab is hidden and may be closed without notice. */
  | { readonly type: 'keep' }
  | { readonly type: 'edited'; readonly text: string | undefined }
  | { readonly type: 'exportProgress' | 'exportMoment' | 'shareMoment' }
  /** Exported progress or a saved moment. */
  | { readonly type: 'import'; readonly text: string }
  | { readonly type: 'speaker'; readonly place: SpeakerPosition }
  | { readonly type: 'catchUp' };

export type ToPage =
  | { readonly type: 'output'; readonly text: string }
  | { readonly type: 'prompt'; readonly text: string }
  | { readonly type: 'file'; readonly path: string; readonly file: StoredFile | undefined }
  /** Where the learner is; a reload continues there. */
  | { readonly type: 'place'; readonly link: Link; readonly language: PageLanguage; readonly title: string }
  | { readonly type: 'opened' | 'solved'; readonly lesson: string }
  | { readonly type: 'edit'; readonly path: string; readonly text: string }
  | { readonly type: 'download'; readonly name: string; readonly text: string }
  | { readonly type: 'shared'; readonly link: Link }
  /** Something was imported: the page starts again at this link. */
  | { readonly type: 'reopen'; readonly link: Link }
  | { readonly type: 'notice'; readonly text: string }
  | { readonly type: 'following'; readonly isFollowing: boolean }
  | { readonly type: 'report'; readonly report: FollowerReport }
  /** `text` is empty unless the tutor failed. */
  | { readonly type: 'exit'; readonly text: string };
