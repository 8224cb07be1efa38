import { load } from 'js-yaml';
import { isMap } from '../../yaml/read-yaml.ts';
import type { Program } from './history.ts';
import { fullText, isUsed, wordsIn, type Action } from './plan.ts';
import { rethrowBug } from '../../../sim/invariant.ts';

const isCreation = ({ name }: Program): boolean => /^docker (?:secret|config) create$/.test(name);
/** Returns the name in `docker secret create [OPTIONS] NAME FILE`. */
const nameIn = ({ args }: Program): string =>
	args.find((word, i) => !word.startsWith('-') && !/^(?:-[ld]|--label|--[\w-]*driver)$/.test(args[i - 1] ?? '')) ?? '';

/**
 * Removes the commands that only create secrets or configs which nothing uses, so that nobody is asked for their
 * passwords.
 * @param inServices the names of the secrets and configs that the final services use
 */
export function withoutUnusedSecrets(
	actions: readonly Action[],
	inServices: readonly string[]
): { actions: Action[]; unused: string[] } {
	const remaining = actions.filter((one) => one.type === 'command' || !one.wasDeleted || isUsed(one.file, actions));
	const used = new Set([...inServices, ...remaining.flatMap(namesUsedBy)]);
	const unusedIn = (action: Action): string[] =>
		action.type === 'command' &&
		action.typed.written.length === 0 &&
		action.changes.every((one) => isCreation(one) && !used.has(nameIn(one)))
			? action.changes.map(nameIn)
			: [];
	return {
		actions: actions.filter((action) => unusedIn(action).length === 0),
		unused: [...new Set(actions.flatMap(unusedIn))]
	};
}

function namesUsedBy(action: Action): string[] {
	const text = action.type === 'copy' ? action.file.text! : fullText(action.typed);
	if (/--(?:secret|config)\b|\b(?:secret|config) (?:rm|inspect)\b/.test(text)) return wordsIn(text);
	return action.type === 'copy' && text.includes('external') ? externalNames(text) : [];
}

/** Returns the secrets and configs that a stack file expects to exist, even if it hasn't been deployed yet. */
function externalNames(text: string): string[] {
	let stack: unknown;
	try {
		stack = load(text);
	} catch (error) {
		rethrowBug(error);
		return wordsIn(text);
	}
	const sections = isMap(stack) ? [stack['secrets'], stack['configs']].filter(isMap) : [];
	return sections.flatMap(Object.entries<unknown>).flatMap(([key, value]) => {
		if (!isMap(value) || !value['external']) return [];
		return [String(value['name'] ?? (isMap(value['external']) ? value['external']['name'] : key))];
	});
}
