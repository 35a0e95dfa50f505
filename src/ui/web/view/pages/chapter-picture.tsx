/** The small picture beside a chapter of the course. It is a decoration, so nothing in it can be used or is read aloud. */
import type { ChapterPicture } from '../../frame/page-blocks.ts';
import { Scaled } from '../parts/fit.tsx';
import { CloseUpDrawing } from '../pictures/close-ups/view.tsx';
import { DrawingView } from '../pictures/drawing.tsx';

export function ChapterPictureView({ picture }: { readonly picture: ChapterPicture }) {
  return (
    <div className="chapter-picture" inert aria-hidden>
      {picture.kind === 'drawing' ? (
        <DrawingView drawing={picture.drawing} />
      ) : (
        <Scaled className="chapter-room">
          <div className="close-up cu-compact">
            <div className="cu-drawing">
              <CloseUpDrawing closeUp={picture.closeUp} />
            </div>
          </div>
        </Scaled>
      )}
    </div>
  );
}
