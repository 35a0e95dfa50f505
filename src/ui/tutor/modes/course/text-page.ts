/** A page of text in the place of a lesson, and the link to what follows it. */

import type { Language } from '../../../../sim/lib/language.ts';
import type { ClusterProvider } from '../../live-cluster/cluster-provider.ts';

/** The lesson or series that Enter opens at the end, and the words that offer it. */
export interface Following {
  readonly id: string;
  readonly title: string;
}

/** A page of text before or after the exercises, or at the end of a chapter. */
export interface TextPageView {
  readonly series: string;
  readonly title: string;
  /** Markdown. */
  readonly text: string;
  /** The ways to go on, if there are several. A digit opens one. */
  readonly choices?: { readonly question: string; readonly options: readonly Following[] } | undefined;
  /** Without it, Enter leads to the list of lessons. */
  readonly following?: Following | undefined;
}

/** A page of text before or after the exercises of a series, or at the end of a chapter. */
export interface TextPage {
  readonly series: string;
  /** For the prompt below the page. */
  readonly cluster: ClusterProvider;
  view(language: Language): TextPageView;
}

export interface Onward extends Following {
  /** Set where the route turns to a project, or back from it: the word with which the learner stays on their way. */
  readonly declinedBy?: 'next' | 'skip';
}
