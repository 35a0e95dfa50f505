/** The symptom, the cause and the repair, as labels at their place. */
import type { Note, Place } from '../../tutor/scene/scene.ts';
import { signOfNote } from '../../tutor/scene/signs.ts';
import { useSceneWords } from '../view/host.ts';

interface NotesProps {
  readonly notes: readonly Note[];
  /** If the notes stand apart from their places, each begins with the name of its place. */
  readonly places?: readonly Place[];
  readonly className?: string;
}

export function Notes({ className = '', notes, places = [] }: NotesProps) {
  if (notes.length === 0) return null;
  return (
    <div className={`sc-notes ${className}`}>
      {notes.map((note, index) => (
        <NoteView key={index} note={note} name={places.find(({ key }) => key === note.at)?.name} />
      ))}
    </div>
  );
}

function NoteView({ name, note }: { readonly note: Note; readonly name: string | undefined }) {
  const words = useSceneWords();
  const { moment, text, tone, was } = note;
  return (
    <p className={`sc-note sc-${moment} sc-${tone}`}>
      {name !== undefined && <span className="sc-at">{name} </span>}
      {[signOfNote(note), moment === 'mended' && text === '' ? words.mended : text].join('\u00a0').trim()}
      {was && <small> {words.was(was)}</small>}
    </p>
  );
}

/** Such a note names its subject itself. */
export function isSentence({ moment }: Note): boolean {
  return moment === 'fact' || moment === 'beat';
}

export function notesAt(notes: readonly Note[], place: Place | undefined): Note[] {
  return place ? notes.filter(({ at }) => at === place.key) : [];
}

export function notesApartFrom(notes: readonly Note[], places: readonly Place[]): Note[] {
  return notes.filter(({ at }) => !places.some(({ key }) => key === at));
}
