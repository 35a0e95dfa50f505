/** Lets components select from the tutor's actor. A component is drawn again only when what it selected has changed. */
import { useSelector } from '@xstate/react';
import { createContext, useContext } from 'react';
import type { TerminalApp } from '../terminal-app.ts';
import type { TerminalModel } from '../terminal-model.ts';
import type { Theme } from '../theme.ts';

export const AppContext = createContext<Pick<TerminalApp, 'model' | 'tutor'> | undefined>(undefined);

/**
 * @param select  returns plain data, which is compared by its content
 * @example
 * function Title() {
 *   return <Text>{useTutor(({ lesson }) => lesson?.title)}</Text>;
 * }
 */
export function useTutor<Selected>(select: (model: TerminalModel) => Selected): Selected {
  return useSelected(select, (before, now) => JSON.stringify(before) === JSON.stringify(now));
}

/** For views that show the running cluster, and so change with every frame. */
export function useModel(): TerminalModel {
  return useSelected((model) => model, Object.is);
}

export function useTheme(): Theme {
  return useSelected(({ theme }) => theme, Object.is);
}

function useSelected<Selected>(
  select: (model: TerminalModel) => Selected,
  isSame: (before: Selected, now: Selected) => boolean,
) {
  const app = useContext(AppContext);
  if (!app) throw new Error('components of the tutor work only inside <App>');
  return useSelector(app.tutor.actor, (snapshot) => select(app.model(snapshot)), isSame);
}
