/** What became of the visitor's latest requests, below a mechanism. It counts its own cells, and says so, since these are no totals. */
import type { Visit } from '../../../../../lessons/texts/strip-block.ts';
import { useSceneWords } from '../../parts/host.ts';

const visitTones: Readonly<Record<Visit, string>> = { ok: 'good', slow: 'warning', failed: 'broken' };

export function Strip({ visits }: { readonly visits: readonly Visit[] }) {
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
      <small>{words.latest(hasTurnedOnce ? words.oneThen(before, after) : counts.join(', '))}</small>
    </div>
  );
}
