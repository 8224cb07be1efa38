// Reads `always` fences, and works out which of them apply in each step.
import { parseVisitorsArgs, VisitorsError } from '../../world/outside/visitors-args.ts';
import { unknownWord } from '../lesson-error.ts';
import type { Invariant, Step } from '../lesson-types.ts';
import { YamlBlock } from '../yaml/yaml-block.ts';
import type { Fence } from './fence.ts';
import type { Mistakes } from './mistakes.ts';

const KEYS = ['name', 'say', 'broken', 'that', 'site'] as const;

export function readInvariant({ text, line, step, markdown, mistakes, yaml: { definitions } }: Fence): void {
	const yaml = new YamlBlock(text, line, KEYS, mistakes, definitions);
	const name = yaml.need('name', 'choose a word for `breaks="…"`, such as `blog`');
	if (!/^[a-z0-9-]*$/.test(name)) yaml.fail('name', '`name` can only have lowercase letters, digits and dashes.');
	if (step.always?.some((one) => one.name === name)) yaml.fail('name', `this step already defines \`${name}\`.`);
	const site = yaml.get('site') === undefined ? undefined : readSite(yaml);
	(step.always ??= []).push({
		name,
		say: markdown.renderInline(yaml.need('say', 'say what stays true, such as "The blog answers"')),
		broken: markdown.renderInline(yaml.need('broken', "say in a sentence that it's no longer true")),
		that: yaml.expression(yaml.get('that'), 'that'),
		...(site && { site }),
		line
	});
}

function readSite(yaml: YamlBlock): string {
	const site = String(yaml.get('site') ?? '');
	if (site === '')
		return yaml.fail('site', '`site` is empty. Write the published port, such as `8080`, or remove the key.');
	const [, published] = /^(\d+):\d+(?:\/|$)/.exec(site) ?? [];
	if (published)
		return yaml.fail('site', `\`site\` only takes the published port. Write \`${published}\`, not \`${site}\`.`);
	const problem = '`site` must be a port or an address that `visitors` accepts, such as `8080` or `shop.test/menu`.';
	try {
		// The site becomes part of a command line, so it can't have characters that mean something to the shell.
		if (/^[\w.:/-]+$/.test(site) && parseVisitorsArgs([site]).type === 'on') return site;
	} catch (error) {
		if (!(error instanceof VisitorsError)) throw error;
	}
	return yaml.fail('site', problem);
}

/**
 * Hands each invariant on to the later steps, until one of them defines the same name again.
 * @param breaks the names in each step's `breaks` attribute
 */
export function inheritInvariants(
	steps: readonly Step[],
	breaks: ReadonlyMap<Step, string[]>,
	mistakes: Mistakes
): void {
	const known = new Map<string, Invariant>();
	for (const step of steps) {
		for (const one of step.always ?? []) known.set(one.name, one);
		const suspended = breaks.get(step) ?? [];
		for (const name of suspended.filter((one) => !known.has(one))) {
			const problem = `no \`always\` fence up to this step is called \`${name}\``;
			mistakes.report(step.line, known.size > 0 ? unknownWord(problem, name, [...known.keys()]) : `${problem}.`);
		}
		const active = [...known.values()].filter(({ name }) => !suspended.includes(name));
		if (active.length > 0) step.always = active;
		else delete step.always;
	}
}
