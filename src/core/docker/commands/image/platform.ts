import type { Flag } from '../../command.ts';
import type { CommandContext } from '../../context.ts';
import { CliError, ValueError } from '../../errors.ts';
import { architectureOf, isKnownArchitecture, isKnownSystem } from '../../../api/wire/platform-names.ts';

export const PLATFORM_FORM = 'Formatted as "os[/arch[/variant]]" (e.g., "linux/amd64")';

/**
 * Returns the `--platform` flag of `docker save` and `docker load`, which takes a list since Docker 29.
 * @param end a suffix for the help text
 */
export function platformFlag(verb: 'Save' | 'Load', end = ''): Flag {
	return {
		name: 'platform',
		type: 'strings',
		api: '1.48',
		text: `${verb} only the given platform(s). Formatted as a comma-separated list of "os[/arch[/variant]]" (e.g., "linux/amd64,linux/arm64/v8")${end}`,
		was: {
			'28.2': { type: 'string', text: `${verb} only the given platform variant. ${PLATFORM_FORM}` }
		}
	};
}

/**
 * Returns `--platform` as a JSON query parameter, or undefined if the flag isn't set. Source: containerd/platforms,
 * Parse. @throws CliError
 */
export function platformQuery(context: CommandContext, prefix = 'invalid platform: '): string | undefined {
	const [text = '', ...others] = context.flags.all<string | string[]>('platform').flat();
	if (others.length > 0) throw new CliError(`swarmlab does not simulate several platforms in docker ${context.path}`);
	return text === '' ? undefined : platformJson(text, prefix);
}

/** @throws CliError */
export function platformJson(text: string, prefix = ''): string {
	try {
		return JSON.stringify(parsePlatform(text));
	} catch (error) {
		if (!(error instanceof ValueError)) throw error;
		throw new CliError(prefix + error.message);
	}
}

/** Rejects `--disable-content-trust=false`, because signed images aren't simulated. */
export function refuseContentTrust(context: CommandContext): void {
	const { flags, path } = context;
	if (flags.bool('disable-content-trust') || !context.era.capabilities.contentTrust) return;
	throw new CliError(`swarmlab does not simulate --disable-content-trust=false of docker ${path}`);
}

function parsePlatform(text: string): Record<string, string> {
	const refuse = (why: string): ValueError => new ValueError(`${JSON.stringify(text)}: ${why}: invalid argument`);
	const parts = text.toLowerCase().split('/');
	for (const part of parts) {
		if (/^[a-z0-9_.-]+$/.test(part)) continue;
		throw refuse(
			`${JSON.stringify(part)} is an invalid component of ${JSON.stringify(text)}: platform specifier component must match "^[A-Za-z0-9_.-]+$"`
		);
	}
	if (parts.length > 3) throw refuse('cannot parse platform specifier');
	const [first = '', second, third] = parts;
	if (second === undefined) {
		if (isKnownSystem(first)) return { architecture: 'amd64', os: first };
		if (!isKnownArchitecture(architectureOf(first).architecture))
			throw refuse('unknown operating system or architecture');
		return normalizePlatform('linux', first);
	}
	return normalizePlatform(first, second, third);
}

function normalizePlatform(os: string, word: string, given?: string): Record<string, string> {
	const { architecture, variant: implied } = architectureOf(word);
	const variant = given ?? implied;
	return { architecture, os, ...(variant === undefined ? {} : { variant }) };
}
