/** The things of a scene that have a name: pills and cards. A click opens their X-ray. */
import type { ReactNode } from 'react';
import { isTrouble, type Note, type Place, type Workload } from '../../../../pictures/scene/scene.ts';
import { toneSigns } from '../../../../pictures/scene/signs.ts';
import { useSceneWords } from '../../parts/host.ts';
import { Opener } from '../close-ups/shapes.tsx';
import { PodRows, PodSigns } from './pods.tsx';

interface PlaceProps<Shown> {
  readonly place: Shown;
  /** The notes at this place. */
  readonly notes: readonly Note[];
  readonly children?: ReactNode;
}

/** A cause, a repair or a beat of `slowly` colours the outline of its place. */
export function looksOf({ isMissing, tone }: Place, notes: readonly Note[]): string {
  const marking = notes.find(({ moment }) => moment !== 'symptom' && moment !== 'fact');
  return `sc-place sc-${tone}${marking ? ` sc-marked sc-${marking.moment}` : ''}${isMissing ? ' sc-missing' : ''}`;
}

export function PillView({ children, notes, place }: PlaceProps<Place & { readonly kind?: string }>) {
  const { id = '', kind, name, tone } = place;
  return (
    <Opener id={id} className={`sc-pill ${looksOf(place, notes)}`}>
      {kind && <small>{kind} </small>}
      <strong>
        {isTrouble(place) && notes.length === 0 && <i>{toneSigns[tone]} </i>}
        {name}
        {children}
      </strong>
    </Opener>
  );
}

export function WorkloadView({ notes, place, showsNodes }: PlaceProps<Workload> & { readonly showsNodes: boolean }) {
  const words = useSceneWords();
  const { id = '', kind, name, pods, ready } = place;
  const [, readyCount, wanted] = /^(\d+)\/(\d+)$/.exec(ready) ?? [];
  const failing = pods.counts.find(({ lifecycle }) => lifecycle === 'failing')?.count ?? 0;
  const count = readyCount && wanted ? words.ready(readyCount, wanted, failing) : ready;
  return (
    <div className={`sc-card ${looksOf(place, notes)}`}>
      <Opener id={id} className="sc-title">
        <span className="sc-name">
          {kind !== '' && <small>{kind} </small>}
          <strong>{name} </strong>
        </span>
        {count !== '' && <small className="sc-count">{count}</small>}
        <PodSigns pods={pods} showsNodes={showsNodes} />
        {ready !== '' && <small className="sc-short-count">{ready}</small>}
      </Opener>
      <PodRows pods={pods} showsNodes={showsNodes} />
    </div>
  );
}
