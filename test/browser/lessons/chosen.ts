const named = process.env['LESSON']?.split(',');
const third = process.env['THIRD'];

/**
 * Whether a lesson is opened in the page. LESSON=id,id names them, and THIRD=N takes every third: CI has no time for more.
 * @param place in the list of lessons
 */
export function isChosen(id: string, place: number): boolean {
	return named?.includes(id) ?? (third === undefined || place % 3 === Number(third) % 3);
}
