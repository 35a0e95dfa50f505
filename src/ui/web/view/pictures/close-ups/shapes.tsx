/** The shapes that the close-ups share. */
import type { CSSProperties, ReactNode } from 'react';
import type { PodTile, Some } from '../../../../pictures/close-ups/frame.ts';
import type { Health } from '../../../../words/health.ts';
import { Control } from '../../parts/controls.tsx';

export const signs: Readonly<Record<Health, string>> = {
  good: '✓',
  working: '…',
  warning: '!',
  broken: '✗',
  off: '–',
  unknown: '?',
  unrevealed: '•',
};

export function Sign({ health }: { readonly health: Health }) {
  return <i className={`cu-sign ${health}`} aria-hidden="true" data-sign={signs[health]} />;
}

/** Numbers for the style sheet, which does the geometry. */
export function variables(values: Readonly<Record<`--${string}`, number>>): CSSProperties {
  return values;
}

/** Opens a subject of the X-ray, if there is one. */
export function Opener({
  id,
  className,
  children,
}: {
  readonly id: string;
  readonly className: string;
  readonly children: ReactNode;
}) {
  if (id === '') return <span className={className}>{children}</span>;
  return (
    <Control className={className} action={{ kind: 'command', command: 'xray', argument: id }}>
      {children}
    </Control>
  );
}

/** A hexagon with the end of the pod's name. It is filled once the pod is Ready, and dashed if the pod is missing. */
export function Pod({ pod, showsState = false }: { readonly pod: PodTile; readonly showsState?: boolean }) {
  const { id, label, health, state, isMissing } = pod;
  return (
    <Opener id={id} className={`cu-pod ${health}${isMissing ? ' cu-missing' : ''}`}>
      <span className="cu-hexagon">
        <svg viewBox="0 0 52 58" aria-hidden="true">
          <path d="M26 2 50 15.5v27L26 56 2 42.5v-27Z" />
        </svg>
        <b className={label.length > 5 ? 'cu-long' : undefined}>{label}</b>
        {!isMissing && health !== 'good' && health !== 'unrevealed' && <Sign health={health} />}
      </span>
      <small className={showsState ? undefined : 'hidden'}>{state}</small>
    </Opener>
  );
}

export function More({ of: { more } }: { readonly of: Some<unknown> }) {
  return more > 0 && <span className="cu-more">+{more}</span>;
}
