import { goQuote } from '../../formats/go-quote.ts';
import { formatDuration } from '../../formats/go-duration.ts';
import { applyChange, pairsOf } from '../images/dockerfile-change.ts';
import { expand, jsonList, splitWords, type Variables } from '../images/dockerfile-words.ts';
import { declaredArgs, type Build, type StageState } from './build.ts';
import type { Instruction } from './dockerfile.ts';

/**
 * Applies an instruction that only changes the image config.
 * @returns the instruction's line in `docker history`
 * @throws ApiError
 */
export function applySetting(build: Build, state: StageState, instruction: Instruction, globals: Variables): string {
	const { name, rest } = instruction;
	const { variables } = state;
	if (name === 'ARG') {
		const declared = declaredArgs(build, instruction, variables, globals);
		for (const [key, value] of declared) if (value !== undefined) state.args.set(key, value);
		// BuildKit records ARG values in the image history. This is how secrets in build arguments leak.
		const shown = declared.map(([key, value]) => (value === undefined ? key : `${key}=${value}`));
		return `ARG ${build.dialect.isBuildKit && build.dialect.isNew ? shown.join(' ') : rest}`;
	}
	if (name === 'MAINTAINER') {
		state.author = rest;
		return `MAINTAINER ${rest}`;
	}
	const config = { ...state.config };
	if (name === 'SHELL') config.Shell = [...jsonList(rest)!];
	else applyChange({ config, era: build.context.era.id, name, rest, variables, cmdIsSet: state.cmdIsSet });
	state.config = config;
	if (name === 'CMD') state.cmdIsSet = true;
	return `${name} ${summaryOf(build, state, instruction, variables)}`;
}

/** Formats an instruction's arguments for `docker history`, using Go's notation for lists and maps. */
function summaryOf(build: Build, { config }: StageState, { name, rest }: Instruction, variables: Variables): string {
	const quoted = (words: readonly string[] | null | undefined): string => `[${(words ?? []).map(goQuote).join(' ')}]`;
	const words = (): string[] => (jsonList(rest) ?? splitWords(rest)).map((word) => expand(word, variables));
	switch (name) {
		case 'CMD':
			return quoted(config.Cmd);
		case 'ENTRYPOINT':
			return quoted(config.Entrypoint);
		case 'ENV':
		case 'LABEL':
			return pairsOf({ name, rest, variables })
				.map((pair) => pair.join('='))
				.join(' ');
		case 'EXPOSE': {
			const ports = words().sort();
			if (!build.dialect.isBuildKit) return ports.join(' ');
			return `map[${ports.map((port) => `${port}${port.includes('/') ? '' : '/tcp'}:{}`).join(' ')}]`;
		}
		case 'HEALTHCHECK': {
			const { Test, Interval, Timeout, StartPeriod, StartInterval, Retries = 0 } = config.Healthcheck ?? {};
			const times = [Interval, Timeout, StartPeriod, ...(build.dialect.isNew ? [StartInterval] : [])];
			const retries = `'\\x${Retries.toString(16).padStart(2, '0')}'`;
			return `&{${quoted(Test)} ${times.map((ns) => `"${formatDuration(ns ?? 0)}"`).join(' ')} ${retries}}`;
		}
		case 'SHELL':
		case 'VOLUME':
			return `[${words().join(' ')}]`;
		case 'WORKDIR':
			return config.WorkingDir;
		case 'ONBUILD':
			return rest;
		default:
			return words().join(' ');
	}
}
