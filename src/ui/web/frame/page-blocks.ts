/** The blocks that pages and menus are made of. */
import type { Card } from './frame.ts';

export type PageBlock = { readonly kind: 'cards' | 'rows'; readonly title?: string; readonly cards: readonly Card[] };
