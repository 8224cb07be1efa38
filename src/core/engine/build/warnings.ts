import { jsonList, splitWords } from '../images/dockerfile-words.ts';
import type { Instruction, BuildStage } from './dockerfile.ts';

const SECRET = /(_|^)(apikey|auth|credentials?|key|password|pword|passwd|secret|token)(_|$)/i;
const NO_SECRET = /(_|^)(public|file|version)(_|$)/i;

/**
 * Returns a Dockerfile's lint warnings. Only the most common rules are implemented. Source: buildkit
 * frontend/dockerfile/linter/ruleset.go.
 */
export function warningsOf(stages: readonly BuildStage[]): string[] {
	return stages.flatMap(({ from, instructions }) => {
		const hasShell = instructions.some(({ name }) => name === 'SHELL');
		return [from, ...instructions].flatMap((instruction) =>
			[...check(instruction, hasShell)].map((text) => `${text} (line ${instruction.lines?.[0] ?? 0})`)
		);
	});
}

function* check({ name, text, rest }: Instruction, hasShell: boolean): Iterable<string> {
	const words = splitWords(rest);
	const isOldForm = !words[0]?.includes('=');
	const [keyword, as] = [text.slice(0, name.length), words[1] ?? ''];
	if (name === 'FROM' && as !== '' && as !== (keyword === name ? 'AS' : 'as'))
		yield `FromAsCasing: '${as}' and '${keyword}' keywords' casing do not match`;
	if (name === 'MAINTAINER') yield 'MaintainerDeprecated: Maintainer instruction is deprecated in favor of using label';
	if ((name === 'ENV' || name === 'LABEL') && isOldForm)
		yield `LegacyKeyValueFormat: "${name} key=value" should be used instead of legacy "${name} key value" format`;
	if ((name === 'CMD' || name === 'ENTRYPOINT') && !jsonList(rest) && !hasShell)
		yield `JSONArgsRecommended: JSON arguments recommended for ${name} to prevent unintended behavior related to OS signals`;
	if (name !== 'ENV' && name !== 'ARG') return;
	for (const word of name === 'ENV' && isOldForm ? words.slice(0, 1) : words) {
		const key = word.split('=', 1)[0]!;
		if (SECRET.test(key) && !NO_SECRET.test(key))
			yield `SecretsUsedInArgOrEnv: Do not use ARG or ENV instructions for sensitive data (${name} "${key}")`;
	}
}
