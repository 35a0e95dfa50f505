/** The first row of the working screen. */
import { useTutor } from '../../hooks/use-model.ts';
import { workHeader } from '../../work/header.ts';
import { Line } from '../lines.tsx';

/** @param isZoomed  the scene's one row takes the place of the title */
export function WorkHeader({ isZoomed = false }: { readonly isZoomed?: boolean }) {
  return <Line text={useTutor((model) => workHeader(model, isZoomed).text)} />;
}
