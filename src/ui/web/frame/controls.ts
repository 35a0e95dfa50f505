/** What a learner can do in the page, and the controls that do it. */
import type { Action } from '../../tutor/app/views/action.ts';
import type { Link } from '../site/link.ts';

/** The tutor's actions, and those of the site around it: its links, the first page and the room of a talk. */
export type PageAction =
  | Action
  | { readonly kind: 'open'; readonly link: Link }
  | { readonly kind: 'flip'; readonly id: string; readonly isOn: boolean }
  | { readonly kind: 'deletePod' }
  | { readonly kind: 'endTalk' }
  /** Answers the tutor's question before something is lost. */
  | { readonly kind: 'confirm' }
  /** A follower votes for an option, or chooses between the speaker's beat and their own cluster. */
  | { readonly kind: 'guess'; readonly option: string }
  | { readonly kind: 'watch'; readonly isWatching: boolean };

/** With the action `open`, it is a link. */
export interface Button {
  readonly label: string;
  readonly action: PageAction;
  /** The obvious next thing, or the current one of several. */
  readonly isPrimary?: boolean;
}

export interface Card extends Button {
  readonly about?: string;
  readonly remark?: string;
}

export interface Field {
  readonly label: string;
  readonly value: string;
  readonly wantsFocus: boolean;
}

/** `task` is the lesson, the talk or the exam. `more` is folded: it has what is rare, or throws work away. */
export type MenuGroup = 'task' | 'cluster' | 'site' | 'more';

export interface Tool extends Button {
  readonly group: MenuGroup;
  /** Chooses its icon. */
  readonly name: string;
}

export function xrayOf(id: string): PageAction {
  return { kind: 'command', command: 'xray', argument: id };
}
