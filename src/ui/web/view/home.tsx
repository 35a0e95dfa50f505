/** The first page: one sentence, six entries, and a cluster to switch off. */

import type { PageAction } from '../frame/controls.ts';
import type { Drawing, Shape, ShapeButton } from '../frame/drawing.ts';
import type { Home } from '../frame/frame.ts';
import { Rows } from './pages/list.tsx';
import { Buttons, Control } from './parts/controls.tsx';
import { useWords } from './parts/host.ts';
import { DrawingView } from './pictures/drawing.tsx';

interface HomeProps {
  readonly home: Home;
  readonly pending: readonly PageAction[] | undefined;
  readonly isEmbedded: boolean | undefined;
}

export function HomeView({ home, isEmbedded, pending = [] }: HomeProps) {
  const { advice, buttons, command, entries, isReturning, isRunning, opener } = home;
  const [narrow, wide] = [home.narrow, home.wide].map((drawing) => drawing && withFlips(drawing, pending));
  const words = useWords();
  return (
    <main className="home" data-returning={isReturning || undefined}>
      <div className="pitch">
        <h1>
          {words.sentence} <span>{words.motto}</span>
        </h1>
        <Rows rows={entries} />
      </div>
      <section className="demo" aria-label={words.picture}>
        <p role="status">
          {pending.length > 0 && !isRunning ? words.website.starting : advice}{' '}
          {opener && (
            <Control action={opener.action} isInNewTab={isEmbedded}>
              {opener.label}
            </Control>
          )}
        </p>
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

/** A switch moves when it is touched, also if its command must wait for the simulator. */
function withFlips(drawing: Drawing, pending: readonly PageAction[]): Drawing {
  const wanted = new Map(
    pending.flatMap((action) => (action.kind === 'flip' ? [[action.id, action.isOn] as const] : [])),
  );
  const moved = (button: ShapeButton): ShapeButton => {
    const { action } = button;
    const isOn = action?.kind === 'flip' ? wanted.get(action.id) : undefined;
    return action?.kind === 'flip' && isOn !== undefined
      ? { ...button, isOn, action: { ...action, isOn: !isOn } }
      : button;
  };
  const flipped = (shape: Shape): Shape => ({ ...shape, buttons: shape.buttons?.map(moved) });
  return wanted.size === 0 ? drawing : { ...drawing, shapes: drawing.shapes.map(flipped) };
}
