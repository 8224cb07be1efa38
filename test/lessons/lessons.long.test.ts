// Plays the lessons that lessons.test.ts leaves out.
import { GUIDED_IDS, isQuickLesson, playLessons } from './play-lessons.ts';

playLessons(GUIDED_IDS.filter((id) => !isQuickLesson(id)));
