import { COURSE } from './course.ts';

export const isIncident = ({ id }: { id: string }): boolean => id.startsWith('incident-');

/** Returns the course without its incidents (troubleshooting exercises), which have no steps to follow. */
export function guidedLessons(): Omit<typeof COURSE, 'essays'> {
	const { files, course } = COURSE;
	return { files: files.filter((file) => !isIncident(file)), course };
}
