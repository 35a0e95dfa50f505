/** The blocks of the docs and of the page for a wrong address. They are static HTML; `page/docs-search.ts` answers the search field. */

import type { BlockOf, DocsLink } from '../../frame/page-blocks.ts';
import { ChartView } from '../pictures/chart.tsx';

export function DocsSearch({ failed, index, label, none }: BlockOf<'docsSearch'>) {
  return (
    <>
      <div className="docs-search" role="search">
        <input
          className="field"
          type="search"
          aria-label={label}
          placeholder={label}
          autoCapitalize="off"
          spellCheck={false}
          data-index={index}
        />
      </div>
      <div className="docs-results" aria-live="polite" data-none={none} data-failed={failed} />
    </>
  );
}

/** On a phone it follows the text. */
export function DocsIndex({ groups, label }: BlockOf<'docsIndex'>) {
  return (
    <>
      <a className="button to-index" href="#all-pages">
        {label}
      </a>
      <nav id="all-pages" className="docs-index" aria-label={label}>
        {groups.map(({ links, title }) => (
          <div key={title}>
            {title && <h2>{title}</h2>}
            <Links links={links} />
          </div>
        ))}
      </nav>
    </>
  );
}

function Links({ links }: { readonly links: readonly DocsLink[] }) {
  return (
    <ul>
      {links.map(({ children = [], href, isCurrent, label }) => (
        <li key={href}>
          <a href={href} aria-current={isCurrent ? 'page' : undefined}>
            {label}
          </a>
          {children.length > 0 && <Links links={children} />}
        </li>
      ))}
    </ul>
  );
}

export function DocsCards({ links, title }: BlockOf<'docsCards'>) {
  return (
    <section className="cards">
      <h2>{title}</h2>
      <ul>
        {links.map(({ about, href, label }) => (
          <li key={href}>
            <a className="card" href={href}>
              <strong>{label}</strong>
              <span>{about}</span>
            </a>
          </li>
        ))}
      </ul>
    </section>
  );
}

export function DocsChart({ narrow, wide }: BlockOf<'docsChart'>) {
  return (
    <div className="docs-chart">
      <ChartView block={narrow} />
      <ChartView block={wide} />
    </div>
  );
}

export function LostRequest() {
  const nodes = [70, 200, 330];
  return (
    <svg className="lost-request" viewBox="0 0 400 200" aria-hidden="true">
      {nodes.map((x) => (
        <rect key={x} x={x - 58} y={98} width={116} height={98} rx={14} />
      ))}
      <path className="way" d="M170 38C170 84 70 56 70 118M200 38v80" />
      <path className="way gone" d="M230 38c0 46 100 18 100 80" />
      <circle cx={280} cy={72} r={7} />
      <rect x={140} y={4} width={120} height={34} rx={17} />
      <text x={200} y={26}>
        Service
      </text>
      <path className="pods" d={hexagon(70, 148, 30) + hexagon(200, 148, 30)} />
      <path className="way gone" d={hexagon(330, 148, 30)} />
      {nodes.map((x) => (
        <text key={x} className={x === 330 ? 'gone' : 'answer'} x={x} y={153}>
          {x === 330 ? 404 : 200}
        </text>
      ))}
    </svg>
  );
}

function hexagon(x: number, y: number, radius: number): string {
  const [across, down] = [Math.round(8.66 * radius) / 10, radius / 2];
  return `M${x} ${y - radius}l${across} ${down}v${radius}l${-across} ${down}l${-across} ${-down}v${-radius}z`;
}
