import { COURSE } from './course.ts';

export const isIncident = ({ id }: { id: string }): boolean => id.startsWith('incident-');

/** The course without its incidents, which have no steps to follow. incidents/incidents.long.test.ts plays those. */
export function guidedLessons(): Omit<typeof COURSE, 'essays'> {
	const { files, course } = COURSE;
	return { files: files.filter((file) => !isIncident(file)), course };
}
