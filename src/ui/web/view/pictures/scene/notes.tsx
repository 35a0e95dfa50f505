/** The symptom, the cause and the repair, as labels at their place. */
import type { ReactNode } from 'react';
import type { Note } from '../../../../pictures/scene/cluster-scene.ts';
import { signOfNote } from '../../../../pictures/scene/signs.ts';
import { useSceneWords } from '../../parts/host.ts';

interface NotesProps {
  readonly notes: readonly Note[];
  /** If the notes stand apart from their places, each begins with the name of its place. */
  readonly places?: readonly { readonly key: string; readonly name: string }[];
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
  const { moment, text, health, was } = note;
  const said = [signOfNote(note), text];
  return (
    <p className={`sc-note sc-${moment} sc-${health}`}>
      {name !== undefined && <span className="sc-at">{name} </span>}
      {withWholeNames(said.join('\u00a0').trim())}
      {was && <small> {withWholeNames(words.was(was))}</small>}
    </p>
  );
}

/** A name or a flag breaks at a hyphen only if it is longer than a line. */
function withWholeNames(text: string): ReactNode[] {
  return text.split(/([^ ]*-[^ ]*)/).map((piece, index) =>
    index % 2 === 0 ? (
      piece
    ) : (
      <span key={index} className="sc-word">
        {piece}
      </span>
    ),
  );
}
