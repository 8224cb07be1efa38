export { beginningOf, readRecording } from '../../core/world/recording.ts';
export { readProgressFile } from '../contents/progress-file.ts';
export { playedSteps, textOfFile, whyUnreadable } from '../files.ts';
export { replayNote } from '../replay-note.ts';
export { isOfLesson, keptRecording } from './unpack.ts';
