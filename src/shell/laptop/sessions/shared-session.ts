/** What other people get of a cluster. A session that the user saves has more: every file of the folder that is not private. */

import { EXPECTED_STAND_INS, STAND_IN_LIST } from '../../../sim/cluster/observe/images.ts';
import type { Input, LoggedInput, SavedState, Session, World } from '../../../sim/cluster/world.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { isFolderCopy, LISTS, linesOf, listedName, realFilesIn } from '../home/real-files.ts';
import { fileList } from '../text/name-list.ts';
import { sessionWithJobs } from './save-session.ts';

/** What a session reveals of the user's real things. */
export interface Revealed {
  /** The files of the user's folder that it has. */
  readonly files: readonly string[];
  /** Those that stay behind. */
  readonly unread: readonly string[];
  /** The private files that it may quote. */
  readonly used: readonly string[];
  /** It is the copy of a real cluster. */
  readonly isCopy: boolean;
}

export interface SharedSession {
  readonly session: Session;
  readonly revealed: Revealed;
}

const MAX_UNREAD_NAMES = 5;
/** Takes the place of an input that stays behind, so that the others keep their numbers. */
const NOTHING: Input = { type: 'sleep', ms: 0 };

const WORDS = {
  en: {
    files: (names: string) => `This session contains these files of yours: ${names}.`,
    unread: (names: string) => `Left out, because no command has read them: ${names}.`,
    used: (names: string) => `Commands have used these private files, so the session may contain their text: ${names}.`,
    copy: 'This session is a copy of a real cluster, so its objects may contain passwords.',
  },
  es: {
    files: (names: string) => `Esta sesión contiene estos archivos tuyos: ${names}.`,
    unread: (names: string) => `Se omitieron, porque ningún comando los leyó: ${names}.`,
    used: (names: string) => `Se usaron estos archivos privados, así que la sesión puede contener su texto: ${names}.`,
    copy: 'Esta sesión es una copia de un clúster real, así que sus objetos pueden contener contraseñas.',
  },
};

/** Such a session goes to others only after the user has agreed. */
export function needsConsent({ isCopy, used }: Revealed): boolean {
  return isCopy || used.length > 0;
}

/** @returns whole lines; nothing if the session has nothing real */
export function describeRevealed({ files, isCopy, unread, used }: Revealed, language: Language): string {
  const words = WORDS[language];
  return [
    files.length > 0 && words.files(fileList(files, language)),
    unread.length > 0 && words.unread(fileList(unread, language, MAX_UNREAD_NAMES)),
    used.length > 0 && words.used(fileList(used, language)),
    isCopy && words.copy,
  ]
    .map((line) => (line ? `${line}\n` : ''))
    .join('');
}

/** What the whole session of a world reveals. @param alsoUsed  see `realFilesIn` */
export function revealedBy(world: World, alsoUsed?: Iterable<string>): Revealed {
  const { copied, used } = realFilesIn(world, alsoUsed);
  return { files: copied, unread: [], used, isCopy: world.spec.copy !== undefined };
}

/** The session without the files of the user's folder that no command has read. Ask `needsConsent` before it leaves. */
export function sharedSession(world: World, alsoUsed?: Iterable<string>): SharedSession {
  const whole = revealedBy(world, alsoUsed);
  const { session, sent } = withoutUnreadFiles(sessionWithJobs(world));
  const files = whole.files.filter((name) => sent.has(name));
  const unread = whole.files.filter((name) => !sent.has(name));
  return { session, revealed: { ...whole, files, unread } };
}

/** @returns also the names of the folder's files of which a version is left */
function withoutUnreadFiles(whole: Session): { readonly session: Session; readonly sent: ReadonlySet<string> } {
  const { image, inputs, origin } = whole;
  const { copied, everRead, unreadWrites } = followFiles(whole);
  if (copied.size === 0) return { session: whole, sent: everRead };
  const isUnknown = (name: string | undefined) => name !== undefined && copied.has(name) && !everRead.has(name);
  const staysBehind = (logged: LoggedInput) =>
    unreadWrites.has(logged) || (isFolderCopy(logged) && isUnknown(nameIn(logged.input)));
  const bare = {
    ...whole,
    ...(origin && { origin: withoutUnread(origin, listIn(origin, LISTS.copied)) }),
    inputs: inputs.map((logged) =>
      staysBehind(logged) ? { step: logged.step, at: logged.at, input: NOTHING } : logged,
    ),
    image: withoutUnread(image, copied),
  };
  const named = withLines(bare, LISTS.copied, (name) => everRead.has(name));
  // The list of stand-ins has the names of the images in all files.
  const rest = JSON.stringify(withLines(named, STAND_IN_LIST, () => false));
  const isInUse = (line: string) =>
    line === EXPECTED_STAND_INS || rest.includes(line.replace(/^docker\.io\/(library\/)?/, ''));
  return { session: withLines(named, STAND_IN_LIST, isInUse), sent: everRead };
}

/** A file may have had several versions, and each travels only if it was read before the next one came. */
function followFiles({ forgotten, image, inputs, origin }: Session) {
  const copied = listIn(origin, LISTS.copied);
  const atEnd = listIn(image, LISTS.copied);
  let read = listIn(origin, LISTS.read);
  const everRead = new Set([...read, ...listIn(image, LISTS.read)]);
  const unreadWrites = new Set<LoggedInput>();
  const lastWrites = new Map<string, LoggedInput | undefined>();
  for (const logged of inputs) {
    const { input } = logged;
    if ((input.type !== 'write-file' && input.type !== 'append-file') || input.host !== 'laptop') continue;
    const name = nameIn(input);
    if (input.path === LISTS.copied) for (const each of linesOf(input.content)) copied.add(each);
    else if (input.path === LISTS.read && input.type === 'write-file') read = new Set(linesOf(input.content));
    else if (input.path === LISTS.read)
      for (const each of linesOf(input.content)) {
        read.add(each);
        everRead.add(each);
        const last = lastWrites.get(each);
        if (last) unreadWrites.delete(last);
      }
    else if (name !== undefined && input.type === 'write-file') {
      // A project's trial writes the files without a command, before they are listed.
      const isOfFolder = copied.has(name) || (atEnd.has(name) && logged.command === undefined);
      // A history with gaps does not tell which version was read. It cannot be replayed, so it needs none.
      const isUnread = forgotten ? atEnd.has(name) : isOfFolder && !read.has(name);
      if (!isUnread && !isFolderCopy(logged)) continue;
      copied.add(name);
      unreadWrites.add(logged);
      lastWrites.set(name, forgotten ? undefined : logged);
    }
  }
  return { copied: new Set([...copied, ...atEnd]), everRead, unreadWrites };
}

function nameIn(input: Input): string | undefined {
  return 'path' in input ? listedName(input.path) : undefined;
}

function withoutUnread(state: SavedState, copied: ReadonlySet<string>): SavedState {
  const laptop = state.hosts['laptop'];
  if (laptop === undefined) return state;
  const read = listIn(state, LISTS.read);
  const isLeft = ([path]: readonly [string, unknown]) => {
    const name = listedName(path);
    return name === undefined || !copied.has(name) || read.has(name);
  };
  const left = <T>(entries: Readonly<Record<string, T>>) => Object.fromEntries(Object.entries(entries).filter(isLeft));
  const { files, nodes } = laptop;
  const bare = { ...laptop, files: left(files), ...(nodes && { nodes: left(nodes) }) };
  return { ...state, hosts: { ...state.hosts, laptop: bare } };
}

function listIn(state: SavedState | undefined, path: string): Set<string> {
  const file = state?.hosts['laptop']?.files[path] ?? '';
  return new Set(linesOf(typeof file === 'string' ? file : file[0]));
}

/** Filters a list on the laptop in the states and in the history alike, so that a replay still arrives at the saved state. */
function withLines(session: Session, path: string, isKept: (line: string) => boolean): Session {
  const filtered = (text: string) => text.replace(/([^\n]*)\n/g, (whole, line: string) => (isKept(line) ? whole : ''));
  const inState = (state: SavedState): SavedState => {
    const laptop = state.hosts['laptop'];
    const file = laptop?.files[path];
    if (laptop === undefined || file === undefined) return state;
    const list = typeof file === 'string' ? filtered(file) : ([filtered(file[0]), file[1]] as const);
    return { ...state, hosts: { ...state.hosts, laptop: { ...laptop, files: { ...laptop.files, [path]: list } } } };
  };
  const inputs = session.inputs.map((logged) => {
    const { input } = logged;
    const isList = 'content' in input && input.host === 'laptop' && input.path === path;
    return isList ? { ...logged, input: { ...input, content: filtered(input.content) } } : logged;
  });
  const { image, origin } = session;
  return { ...session, ...(origin && { origin: inState(origin) }), inputs, image: inState(image) };
}
