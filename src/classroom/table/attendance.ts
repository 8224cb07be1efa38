import { normalizeName } from '../../core/grading/assignment.ts';
import { isSamePerson, splitName } from '../../core/grading/names.ts';

/** Normalises a name so that word order and accents don't matter. */
const looseName = (name: string): string => splitName(name).sort().join(' ') || name;

const hanIn = (name: string): string => name.replace(/\P{sc=Han}/gu, '');

/** Matches the names that learners have entered against a roster. Each learner matches at most one entry. */
export function attendanceOf(
	roster: readonly string[],
	learners: readonly string[]
): { missing: string[]; unlisted: string[] } {
	let missing = [...roster];
	const unlisted = [...learners];
	for (const formOf of [normalizeName, looseName]) {
		const forms = unlisted.map(formOf);
		missing = missing.filter((name) => {
			const at = forms.indexOf(formOf(name));
			if (at >= 0) for (const list of [forms, unlisted]) list.splice(at, 1);
			return at < 0;
		});
	}
	// Accept unambiguous partial names, such as "Ana" for Ana Lima. Chinese names must match exactly: 王明 isn't short for
	// 王小明.
	const words = new Map(missing.map((name) => [name, looseName(name).split(' ')]));
	const strangers = unlisted.filter((typed) => {
		const own = looseName(typed).split(' ');
		const fitting = missing.filter(
			(name) =>
				words.get(name)!.some((word) => own.includes(word)) && hanIn(name) === hanIn(typed) && isSamePerson(name, typed)
		);
		if (fitting.length === 1) missing.splice(missing.indexOf(fitting[0]!), 1);
		return fitting.length !== 1;
	});
	return { missing, unlisted: strangers };
}
