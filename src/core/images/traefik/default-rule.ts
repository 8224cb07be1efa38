import { execute, TemplateError } from '../../template/exec.ts';
import { func, FUNCTIONS, text, type Func } from '../../template/functions.ts';
import { parseTemplate, TemplateSyntaxError } from '../../template/parse.ts';
import { describeTypes } from '../../template/types.ts';
import { typed } from '../../template/value.ts';
import { TraefikError } from './configuration.ts';
import type { Target } from './discovery.ts';
import { normalize } from './internal-provider.ts';

const MODEL = 'struct { Name string; ContainerName string; Labels map[string]string }';
const TYPES = describeTypes(`${MODEL}\n\tName string\n\tContainerName string\n\tLabels map[string]string`);

function stringFunc(run: (...args: string[]) => string): Func {
	return func(Array.from({ length: run.length }, () => 'string').join(', '), (...args) =>
		text(run(...args.map(({ v }) => String(v))))
	);
}

/**
 * The template functions for `defaultRule`. Traefik supports all of Sprig, but only those commonly used in rules are
 * simulated.
 */
const RULE_FUNCTIONS = new Map([
	...FUNCTIONS,
	['normalize', stringFunc((name) => normalize(name))],
	['lower', stringFunc((name) => name.toLowerCase())],
	['trimPrefix', stringFunc((prefix, name) => (name.startsWith(prefix) ? name.slice(prefix.length) : name))],
	[
		'trimSuffix',
		stringFunc((suffix, name) => (suffix !== '' && name.endsWith(suffix) ? name.slice(0, -suffix.length) : name))
	],
	['replace', stringFunc((old, replacement, name) => name.split(old).join(replacement))]
]);

/**
 * Renders the provider's `defaultRule` template, for a router that has no rule.
 * @throws TraefikError
 */
export function defaultRule(source: string | undefined, { serviceName, name, labels }: Target): string {
	if (source === undefined) return `Host(\`${normalize(serviceName)}\`)`;
	const model = { Name: normalize(serviceName), ContainerName: name.replace(/^\//, ''), Labels: labels };
	try {
		const templates = parseTemplate(source, 'defaultRule', (known) => RULE_FUNCTIONS.has(known));
		return execute(
			{ source, name: 'defaultRule', templates, functions: RULE_FUNCTIONS, types: TYPES, missingKeyFails: false },
			typed(MODEL, model)
		);
	} catch (error) {
		if (!(error instanceof TemplateSyntaxError || error instanceof TemplateError)) throw error;
		const missing = /function "(\w+)" not defined/.exec(error.message)?.[1];
		throw new TraefikError(missing ? `swarmlab does not simulate the template function ${missing}` : error.message);
	}
}
