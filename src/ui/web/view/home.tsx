/** The first page: one sentence, six entries, and a cluster to switch off. */
import type { Home } from '../frame/frame.ts';
import { Buttons } from './controls.tsx';
import { DrawingView } from './drawing.tsx';
import { useWords } from './host.ts';
import { Rows } from './pages/list.tsx';

export function HomeView({ home: { advice, buttons, command, entries, narrow, wide } }: { readonly home: Home }) {
  const words = useWords();
  return (
    <main className="home">
      <div className="pitch">
        <h1>
          {words.sentence} <span>{words.motto}</span>
        </h1>
        <Rows rows={entries} />
      </div>
      <section className="demo" aria-label={words.picture}>
        <p role="status">{advice}</p>
        {narrow && <DrawingView className={wide ? 'narrow' : ''} drawing={narrow} />}
        {wide && <DrawingView className={narrow ? 'wide' : ''} drawing={wide} />}
        <div className="console">
          <Buttons buttons={buttons} />
          <pre role="status">{command}</pre>
        </div>
      </section>
      <p className="facts prose">
        {words.facts} <code>npx k8s-descompuesto</code>
      </p>
    </main>
  );
}
