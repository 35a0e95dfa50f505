/** Who sends the requests of a path, and what became of them. */
import type { Note, Visitor } from '../../tutor/scene/scene.ts';
import { Opener } from '../close-ups/shapes.tsx';
import { useSceneWords } from '../view/host.ts';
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

export function Headline({ visitor: { answered, name, request, result, tone } }: { readonly visitor: Visitor }) {
  if (result === '' && answered.length === 0) return null;
  return (
    <div className="sc-headline">
      <p>
        <small>{name} ▸ </small>
        {request}
        {request !== '' && result !== '' && ': '}
        <span className={`sc-${tone}`}>{result}</span>
      </p>
      {answered.length > 0 && <Strip answered={answered.slice(-mostShown)} />}
    </div>
  );
}

function Strip({ answered }: Pick<Visitor, 'answered'>) {
  const words = useSceneWords();
  const [first = true] = answered;
  const countOf = (outcome: boolean) => answered.filter((each) => each === outcome).length;
  const [before = '', after] = [first, !first]
    .filter((outcome) => countOf(outcome) > 0)
    .map((outcome) => (outcome ? words.answered : words.lost)(countOf(outcome)));
  const hasTurnedOnce = answered.lastIndexOf(first) + 1 === countOf(first);
  return (
    <div className="sc-strip">
      <div>
        {answered.map((isAnswered, index) => (
          <svg key={index} className={isAnswered ? 'sc-well' : 'sc-failing'} viewBox="0 0 15 15" aria-hidden="true">
            <rect width={15} height={15} rx={4} />
            {!isAnswered && <path d="M5 5l5 5m0-5l-5 5" />}
          </svg>
        ))}
      </div>
      <small>
        {after === undefined ? before : hasTurnedOnce ? words.oneThen(before, after) : `${before}, ${after}`}
      </small>
    </div>
  );
}
