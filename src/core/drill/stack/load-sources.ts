import { checkStack, deployErrors, tryLoading, undefinedName, type DeployContext } from '../../docker/compose/check.ts';
import { errorPathOf } from '../../docker/compose/key-path.ts';
import type { ComposeFile } from '../../docker/compose/types.ts';
import { CliError } from '../../docker/errors.ts';
import { HOME } from '../../world/file-inputs.ts';
import { lineFinder, type ParsedSource } from './parsed-sources.ts';
import { HINTS_KEY } from './read-hints.ts';
import { finding, hasErrors, type DrillFinding } from '../report.ts';

const PATH = `${HOME}/stack`;

/** Validates each stack file, and then merges them. `loaded` is omitted if Docker would reject the files. */
export function loadSources(
	parts: readonly ParsedSource[],
	context: DeployContext
): { loaded?: ComposeFile; findings: DrillFinding[] } {
	const findings = parts.flatMap((part) => findingsIn(part, context));
	if (hasErrors(findings)) return { findings };
	const load = (some: readonly ParsedSource[]): ComposeFile | CliError =>
		tryLoading(
			some.map(({ content }) => content),
			PATH,
			context
		);
	const loaded = load(parts);
	if (loaded instanceof CliError) {
		// Each file is valid on its own, so the merge must have failed because their versions differ.
		const odd = parts.find((part) => load([parts[0]!, part]) instanceof CliError)!;
		return {
			findings: [...findings, finding('invalid', 'error', lineFinder([odd])(['version']), { detail: loaded.message })]
		};
	}
	for (const error of deployErrors(loaded, context)) {
		const place = errorPathOf(error);
		const service = place[0] === 'services' ? (place[1] ?? '') : '';
		findings.push(
			finding('invalid', 'error', lineFinder(parts)(place, undefinedName(error)), { service, detail: error.message })
		);
	}
	return hasErrors(findings) ? { findings } : { loaded, findings };
}

function findingsIn({ text, offset }: ParsedSource, context: DeployContext): DrillFinding[] {
	return checkStack(text, PATH, { ...context, isPartial: true }).flatMap(({ service, ...found }) => {
		const line = offset + found.line;
		if (found.kind === 'unset' || found.kind === 'misread') return [];
		if (found.kind === 'ignored')
			return finding(found.isUsed ? 'restartUsed' : 'ignored', 'warning', line, { service, name: found.key });
		const [where, rest] = found.message.split(` Additional property ${HINTS_KEY} `);
		const isInPlace = where === '(root)' || where === `services.${service}`;
		const cause = rest === undefined ? 'invalid' : isInPlace ? 'hintVersion' : 'hintPlace';
		return finding(cause, 'error', line, { service, detail: found.message });
	});
}
