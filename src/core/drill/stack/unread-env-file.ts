import { mapStrings } from '../../docker/compose/interpolate.ts';
import { InterpolationError, substitute } from '../../docker/compose/template.ts';
import { YamlLines } from '../../docker/compose/yaml/lines.ts';
import type { DrillInput } from '../input.ts';
import { finding, type DrillFinding } from '../report.ts';
import { isDeployed, type ParsedSource } from './parsed-sources.ts';
import { inheritedVariables, type Variables } from './variables.ts';

/**
 * Warns if the stack would be different without `.env`, which the drill reads and `docker stack deploy` doesn't. Files
 * from `--env-file` get no warning, because Docker lacks that flag, and so nobody can rely on it by mistake.
 */
export function unreadEnvFile(
	parts: readonly ParsedSource[],
	{ values, fromFile }: Variables,
	request: DrillInput
): DrillFinding[] {
	if (fromFile.length === 0 || request.envFiles?.length) return [];
	const filled = (text: string, without?: string): string | undefined => {
		try {
			return substitute(text, (name) => (name === without ? undefined : values.get(name)));
		} catch (error) {
			if (error instanceof InterpolationError) return undefined;
			throw error;
		}
	};
	const uses: { name: string; line: number }[] = [];
	for (const { text, content, offset } of parts) {
		const lines = new YamlLines(text);
		mapStrings(content, (value, _, place) => {
			for (const name of isDeployed(place) ? fromFile : [])
				if (value.includes(name) && filled(value, name) !== filled(value))
					uses.push({ name, line: offset + lines.lineOf(place) });
			return value;
		});
		for (const { service, name } of inheritedVariables(content))
			if (fromFile.includes(name) && values.get(name) !== '')
				uses.push({ name, line: offset + lines.lineOf(['services', service, 'environment'], name) });
	}
	const [first] = uses.sort((a, b) => a.line - b.line);
	if (!first) return [];
	const count = new Set(uses.map(({ name }) => name)).size - 1;
	return [finding('unreadEnvFile', 'warning', first.line, { name: first.name, count })];
}
