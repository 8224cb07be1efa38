// Plays the lessons that lessons.test.ts leaves out, or those in LESSON.
import { named } from './chosen.ts';
import { GUIDED_IDS, isQuickLesson, playLessons } from './play-lessons.ts';

playLessons(GUIDED_IDS.filter((id) => named?.includes(id) ?? !isQuickLesson(id)));
