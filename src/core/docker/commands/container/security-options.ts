import type { Process } from '../../../sim/process.ts';
import type { CommandContext } from '../../context.ts';
import { CliError } from '../../errors.ts';
import { goQuote } from '../../../formats/go-quote.ts';
import { readTextFile } from '../../files.ts';
import { parseJson } from '../../../formats/lenient.ts';

/**
 * The HostConfig fields set by `--security-opt`. The option `systempaths=unconfined` is sent as two empty path lists.
 */
export interface SecurityOptions {
	SecurityOpt: string[] | null;
	MaskedPaths: string[] | null;
	ReadonlyPaths: string[] | null;
}

const UNCONFINED = 'systempaths=unconfined';

/** Source: docker/cli container/opts.go, parseSecurityOpts, parseSystemPaths. @throws CliError */
export function* securityOptionsOf(context: CommandContext): Process<SecurityOptions> {
	const { flags } = context;
	if (!flags.changed('security-opt')) return { SecurityOpt: null, MaskedPaths: null, ReadonlyPaths: null };
	const options: string[] = [];
	for (const text of flags.list('security-opt')) options.push(yield* parseSecurityOption(context, text));
	const isOpen = options.includes(UNCONFINED);
	return {
		SecurityOpt: options.filter((text) => text !== UNCONFINED),
		MaskedPaths: isOpen ? [] : null,
		ReadonlyPaths: isOpen ? [] : null
	};
}

function* parseSecurityOption(context: CommandContext, text: string): Process<string> {
	const at = text.includes('=') ? text.indexOf('=') : text.indexOf(':');
	const key = at < 0 ? text : text.slice(0, at);
	const value = at < 0 ? '' : text.slice(at + 1);
	if (value === '' && key !== 'no-new-privileges') throw new CliError(`Invalid --security-opt: ${goQuote(text)}`);
	if (key !== 'seccomp' || value === 'unconfined' || value === 'builtin') return text;
	let profile: string;
	try {
		profile = yield* readTextFile(context, value);
	} catch (error) {
		if (!(error instanceof CliError)) throw error;
		throw new CliError(`opening seccomp profile (${value}) failed: ${error.message}`);
	}
	return `seccomp=${compacted(profile)}`;
}

function compacted(json: string): string {
	const value = parseJson(json);
	return value === undefined ? json : JSON.stringify(value);
}
