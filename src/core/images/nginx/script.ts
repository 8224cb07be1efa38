import { splitTarget } from '../../formats/http/server.ts';
import type { ScriptDirective } from './config.ts';
import type { Outcome, Request } from './request.ts';
import { contentTypeOf } from './static-files.ts';
import { expand } from './variables.ts';

export const REDIRECTS = [301, 302, 303, 307, 308];

/**
 * Runs the directives of the rewrite module.
 * @returns an outcome, 'last' to restart location matching, 'break' to stay in this location, or undefined if the
 * script ran to its end
 */
export function runScript(
	script: readonly ScriptDirective[],
	request: Request
): Outcome | 'last' | 'break' | undefined {
	for (const step of script) {
		const result = runStep(step, request);
		if (result !== undefined) return result;
	}
	return undefined;
}

function runStep(step: ScriptDirective, request: Request): ReturnType<typeof runScript> {
	const [first = '', second] = step.args;
	switch (step.name) {
		case 'set':
			if (first === '$args') request.args = expand(second!, request);
			else request.variables.set(first.slice(1).toLowerCase(), expand(second!, request));
			return undefined;
		case 'return':
			return /^\d/.test(first) ? runReturn(Number(first), second, request) : runReturn(302, first, request);
		case 'rewrite':
			return request.matches(step.pattern!, request.uri) ? rewrite(step, request) : undefined;
		case 'if':
			if (!evaluateCondition(step, request)) return undefined;
			if (request.location) request.settings = step.inside!.settings;
			return runScript(step.inside!.script, request);
		default:
			return 'break';
	}
}

function runReturn(status: number, text: string | undefined, request: Request): Outcome {
	if (status === 444) return { status, headers: [], body: '', isDropped: true };
	if (REDIRECTS.includes(status)) return { error: status, location: expand(text ?? '', request) };
	if (text === undefined && status >= 400) return { error: status };
	const headers = status === 204 ? [] : [['Content-Type', contentTypeOf(request)] as const];
	return { status, headers, body: expand(text ?? '', request) };
}

function rewrite(
	{ args: [, replacement = '', flag] }: ScriptDirective,
	request: Request
): ReturnType<typeof runScript> {
	// A trailing question mark discards the original query string.
	const [uri, added] = splitTarget(expand(replacement.replace(/\?$/, ''), request));
	const args = [added, replacement.endsWith('?') ? '' : request.args].filter((part) => part !== '').join('&');
	if (flag === 'redirect' || flag === 'permanent' || /^(https?:\/\/|\$scheme)/.test(replacement))
		return { error: flag === 'permanent' ? 301 : 302, location: args === '' ? uri : `${uri}?${args}` };
	request.uri = uri;
	request.args = args;
	request.isRewritten = request.isInternal = true;
	return flag as 'last' | 'break' | undefined;
}

function evaluateCondition(
	{ args: [first = '', operator, value = ''], pattern }: ScriptDirective,
	request: Request
): boolean {
	if (operator === undefined) return !['', '0'].includes(expand(first, request));
	if (!first.startsWith('$')) {
		const files = request.config.workerFiles;
		const path = expand(operator, request);
		const exists = files.exists(path) && (!/[fd]/.test(first) || files.isDirectory(path) === first.endsWith('d'));
		return exists !== first.startsWith('!');
	}
	const text = expand(first, request);
	return (pattern ? request.matches(pattern, text) : text === expand(value, request)) !== operator.startsWith('!');
}
