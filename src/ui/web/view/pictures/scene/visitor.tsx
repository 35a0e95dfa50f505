/** Who sends the requests of a path, and what became of them. */
import type { Visit } from '../../../../../lessons/texts/strip-block.ts';
import type { Note, Visitor } from '../../../../pictures/scene/scene.ts';
import { useSceneWords } from '../../parts/host.ts';
import { Opener } from '../close-ups/shapes.tsx';
import { looksOf } from './places.tsx';

const mostShown = 20;

const icons = {
  laptop: 'M9 5h26a3 3 0 0 1 3 3v15a3 3 0 0 1-3 3H9a3 3 0 0 1-3-3V8a3 3 0 0 1 3-3zM1 31h42',
  machine: 'M8 6h28a2 2 0 0 1 2 2v20a2 2 0 0 1-2 2H8a2 2 0 0 1-2-2V8a2 2 0 0 1 2-2zM6 18h32M12 12h1M12 24h1',
  pod: 'M22 3l13 7.5v15L22 33 9 25.5v-15z',
};

export function VisitorView({ notes, visitor }: { readonly visitor: Visitor; readonly notes: readonly Note[] }) {
  const { id = '', name } = visitor;
  const icon = id.startsWith('pod/') ? icons.pod : id.startsWith('node/') ? icons.machine : icons.laptop;
  return (
    <Opener id={id} className={`sc-visitor ${looksOf(visitor, notes)}`}>
      <svg viewBox="0 0 44 36" aria-hidden="true">
        <path d={icon} />
      </svg>
      <small>{name}</small>
    </Opener>
  );
}

export function Headline({ visitor: { name, request, result, tone, visits } }: { readonly visitor: Visitor }) {
  if (result === '' && visits.length === 0) return null;
  return (
    <div className="sc-headline">
      <p>
        <small>{name} ▸ </small>
        {request}
        {request !== '' && result !== '' && ': '}
        <span className={`sc-${tone}`}>{result}</span>
      </p>
      {visits.length > 0 && <Strip visits={visits.slice(-mostShown)} />}
    </div>
  );
}

const visitTones: Readonly<Record<Visit, string>> = { ok: 'sc-well', slow: 'sc-waiting', failed: 'sc-failing' };

export function Strip({ visits }: Pick<Visitor, 'visits'>) {
  const words = useSceneWords();
  const nameOf = { ok: words.answered, slow: words.slow, failed: words.lost };
  const counts = [...new Set(visits)].map((visit) => nameOf[visit](visits.filter((each) => each === visit).length));
  const [before = '', after = ''] = counts;
  const hasTurnedOnce = visits.filter((visit, index) => index > 0 && visit !== visits[index - 1]).length === 1;
  return (
    <div className="sc-strip">
      <div>
        {visits.map((visit, index) => (
          <svg key={index} className={visitTones[visit]} viewBox="0 0 15 15" aria-hidden="true">
            {visit === 'slow' ? <polygon points="7.5,1 15,14 0,14" /> : <rect width={15} height={15} rx={4} />}
            {visit === 'failed' && <path d="M5 5l5 5m0-5l-5 5" />}
          </svg>
        ))}
      </div>
      <small>{hasTurnedOnce ? words.oneThen(before, after) : counts.join(', ')}</small>
    </div>
  );
}
