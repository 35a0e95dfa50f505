/** The conditions of a PersistentVolumeClaim, which several components write. */
import type { Condition, PersistentVolumeClaim } from './types.ts';

export function claimConditions({ status }: PersistentVolumeClaim): readonly Condition[] {
  return (status?.['conditions'] as readonly Condition[] | undefined) ?? [];
}

const OF_RESIZING = ['Resizing', 'FileSystemResizePending', 'ControllerResizeError', 'NodeResizeError'];

/** The conditions that a resize leaves as they are. @source pkg/volume/util/resize_util.go MergeResizeConditionOnPVC */
export function conditionsBesideResizing(claim: PersistentVolumeClaim): readonly Condition[] {
  return claimConditions(claim).filter(({ type }) => !OF_RESIZING.includes(type));
}
