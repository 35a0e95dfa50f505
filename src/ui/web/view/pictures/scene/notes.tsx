/** The notes of a mechanism, or of a scene that draws nothing. */
import type { ReactNode } from 'react';
import type { Note } from '../../../../pictures/scene/cluster-scene.ts';
import { signOfNote } from '../../../../pictures/scene/signs.ts';

export function Notes({ notes }: { readonly notes: readonly Note[] }) {
  if (notes.length === 0) return null;
  return (
    <div className="sc-notes">
      {notes.map((note, index) => (
        <NoteView key={index} note={note} />
      ))}
    </div>
  );
}

function NoteView({ note }: { readonly note: Note }) {
  const { moment, text, health } = note;
  const said = [signOfNote(note), text];
  return <p className={`sc-note sc-${moment} ${health}`}>{withWholeNames(said.join('\u00a0').trim())}</p>;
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
