import type { ViewModel } from '../tutor/app/views/view-model.ts';
import type { Theme } from './theme.ts';

export interface TerminalModel extends ViewModel {
  readonly theme: Theme;
}
