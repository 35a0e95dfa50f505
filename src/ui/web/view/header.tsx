/** The bar at the top, the line that says where the speaker is, and the links at the bottom. */
import type { Language } from '../../../sim/lib/language.ts';
import { PACKAGE_ADDRESS, PROJECT } from '../../../sim/lib/project-address.ts';
import type { Countdown, HeaderItem } from '../../tutor/app/views/header.ts';
import type { RoomBanner } from '../frame/frame.ts';
import { addressOf, docsAddress } from '../site/link.ts';
import { logo } from '../site/logo.ts';
import { Chips } from './pages/exam.tsx';
import { Control, isPlainClick } from './parts/controls.tsx';
import { type PageState, useHost, useWords } from './parts/host.ts';
import { VerdictView } from './parts/text.tsx';

export function Header({ ended, frame, isEmbedded, plain }: PageState) {
  const { act, ask, root, switchScreen } = useHost();
  const words = useWords();
  const { header, language: lang, page, place, room } = frame;
  const other = lang === 'en' ? 'es' : 'en';
  const hasTutor = !ended && !['docs', 'notes', 'notFound'].includes(page?.id ?? '');
  const hasLinks = !isEmbedded && !plain && !ended && !header?.taskBar && !frame.talk;
  return (
    <header>
      <div className="bar">
        {hasTutor && !plain && (
          <button type="button" className="button for-readers" onClick={switchScreen}>
            {words.reader}
          </button>
        )}
        {hasLinks && (
          <Control className="brand" action={{ kind: 'open', link: { lang } }}>
            <Logo />
            {header ? <small>{words.home}</small> : <span>k8s-descompuesto</span>}
          </Control>
        )}
        {header && <Items items={header.items} />}
        {hasTutor && isEmbedded !== false && (
          // A static page cannot know whether it is embedded, so the style sheet decides.
          <Control className="source" action={{ kind: 'open', link: { ...place, step: undefined, lang } }} isInNewTab>
            <Logo />
            <span>
              <small>{place?.lesson === undefined ? words.embed.other : words.embed.lesson}</small> k8s-descompuesto
            </span>
          </Control>
        )}
        <nav>
          {hasLinks && !frame.home && (
            <Control className="wide-only" action={{ kind: 'open', link: { view: 'lessons', lang } }}>
              {words.lessons}
            </Control>
          )}
          {hasTutor && !plain && (
            <a
              className={header && 'wide-only'}
              href={root + addressOf({ ...place, lang: other })}
              lang={other}
              onClick={(event) =>
                frame.handled !== undefined && isPlainClick(event) && act({ kind: 'command', command: 'language' })
              }
            >
              {words.otherLanguage}
            </a>
          )}
          {hasTutor && (
            <button type="button" onClick={() => ask({ kind: 'menu' })}>
              {words.menu}
            </button>
          )}
        </nav>
      </div>
      {header?.taskBar && <Chips {...header.taskBar} />}
      {header?.progress && (
        <progress value={header.progress.index + 1} max={header.progress.count} aria-hidden="true" />
      )}
      {room && <Room {...room} />}
    </header>
  );
}

function Logo() {
  return (
    <svg viewBox="0 0 32 32" aria-hidden="true">
      {logo.map((half, index) => (
        <polygon key={index} points={half.join(' ')} />
      ))}
    </svg>
  );
}

/** A phone cuts off the end of the second line, so that line begins with the last items. */
function Items({ items: [title, ...others] }: { readonly items: readonly HeaderItem[] }) {
  const inLine = others.filter(({ role }) => role !== 'countdown').map(({ text }) => text);
  return (
    <>
      <div className="title">
        <h1>{title?.text}</h1>
        <p>{inLine.filter(Boolean).reverse().join(' · ')}</p>
      </div>
      {others.map((item, index) => item.role === 'countdown' && <CountdownView key={index} {...item} />)}
    </>
  );
}

function CountdownView({ isUrgent, label, time }: Countdown) {
  return (
    <p className={isUrgent ? 'exam-clock urgent' : 'exam-clock'} role="timer">
      <small>{label}</small> <b>{time}</b>
    </p>
  );
}

function Room({ offers, text, verdict }: RoomBanner) {
  const { root, send } = useHost();
  const words = useWords();
  return (
    <div className="room" role="status">
      <span>{text}</span>
      {offers === 'catchUp' && (
        <button type="button" className="button primary" onClick={() => send({ type: 'catchUp' })}>
          {words.catchUp}
        </button>
      )}
      {(offers === 'ownCluster' || offers === 'watch') && (
        <Control className="button" action={{ kind: 'watch', isWatching: offers === 'watch' }}>
          {words[offers]}
        </Control>
      )}
      {offers === 'takeHome' && (
        <a className="button primary" href={`${root}take-home.html`} target="_blank" rel="noopener">
          {words.takeHome}
        </a>
      )}
      {verdict && <VerdictView {...verdict} />}
    </div>
  );
}

export function Footer({ language: lang }: { readonly language: Language }) {
  const { root } = useHost();
  const words = useWords();
  return (
    <footer>
      <Control action={{ kind: 'open', link: { view: 'lessons', lang } }}>{words.lessons}</Control>
      <Control action={{ kind: 'open', link: { view: 'sandbox', lang } }}>{words.sandbox}</Control>
      <a href={root + docsAddress(lang)}>{words.docs}</a>
      <a href={PACKAGE_ADDRESS}>{words.project}</a>
      {PROJECT && <a href={PROJECT.source}>{words.sourceCode}</a>}
      {PROJECT && <a href={PROJECT.bugs}>{words.reportBug}</a>}
    </footer>
  );
}
