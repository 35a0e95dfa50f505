/**
 * The names of everything that the tutor can be asked to do, by a word, a key, a click or a statechart. A block's action may name any of them, so the
 * names stand on this floor. Each feature implements its own, and `tutor/app/commands/commands.ts` does not compile while one is missing.
 */

export type CommandId =
  | ('faster' | 'slower' | 'speed' | 'pause' | 'holdClock' | 'releaseClock' | 'rewind' | 'fastForward' | 'seek')
  | 'oneEvent'
  | ('timeline' | 'compare' | 'scrub' | 'scrubFar' | 'scrubToEnd' | 'scrubToMark' | 'timelineCloser' | 'timelineWider')
  | ('fork' | 'otherCourse' | 'undo')
  | ('map' | 'trace' | 'xray' | 'why' | 'toRoot' | 'slowly' | 'nextHop' | 'stepReplay' | 'goToHop' | 'endSlowly')
  | ('tell' | 'tellPause' | 'filter' | 'copy' | 'word' | 'attach' | 'saveDocument' | 'endEditing' | 'pageOutput')
  | ('fitPager' | 'endPaging')
  | ('close' | 'help' | 'fullHelp' | 'language' | 'large' | 'mouse' | 'zoom' | 'quit')
  | ('answer' | 'back' | 'goal' | 'hint' | 'more' | 'next' | 'restart' | 'skip' | 'solution' | 'study' | 'takeCommand')
  | ('nextStep' | 'previousStep' | 'skipRepaired' | 'goToTask' | 'goOn' | 'nextLesson' | 'skipToLesson' | 'openLesson')
  | ('takeChoice' | 'skipExercise' | 'restartLesson' | 'returnToLesson' | 'keepRepair' | 'chooseOption' | 'showHint')
  | ('noteView' | 'showSolution' | 'showMore' | 'showLess' | 'printSolution' | 'printGoals' | 'watch' | 'skipWatch')
  | ('try' | 'stopTry' | 'look' | 'endLook' | 'output' | 'compareWithSolution' | 'useSolution')
  | ('skills' | 'skillsBack' | 'skillSelect' | 'skillNext' | 'skillPractice' | 'skillArea')
  | ('faults' | 'sandboxMenu' | 'saveAs' | 'menuChoose' | 'menuBack')
  | (
      | 'exam'
      | 'examOther'
      | 'examDomain'
      | 'examLonger'
      | 'examShorter'
      | 'examBegin'
      | 'examLast'
      | 'examNext'
      | 'examPrevious'
    )
  | ('examFlag' | 'examEnd' | 'examReview' | 'endReview' | 'examRepeat' | 'examClose' | 'examPrepare' | 'examRestore')
  | ('examOpenTask' | 'examGrade' | 'examDiscard')
  | ('beatForward' | 'beatBack' | 'stopCommand' | 'checkpoint' | 'previousPart' | 'parts' | 'markPart' | 'goToPart')
  | ('blank' | 'encore' | 'vote' | 'invite' | 'bigScreenPane' | 'leaveShell' | 'leaveTalk' | 'updateBigScreen')
  | ('breakWebsite' | 'incident' | 'start' | 'today' | 'recommended' | 'project' | 'list' | 'listBack' | 'fold')
  | ('unfold' | 'choose' | 'certificate' | 'placement' | 'sandbox' | 'discard' | 'lessons');
