import { LOG_DRIVERS } from './drivers.ts';

/** An invalid log driver or option, with Docker's error message. */
export class LogOptionError extends Error {
	override name = 'LogOptionError';
}

/** Buffering and cache options that every log driver accepts. */
const BUILT_IN = ['mode', 'max-buffer-size'];
const CACHE = ['cache-disabled', 'cache-max-size', 'cache-max-file', 'cache-compress'];

/**
 * Validates log options in the same order as Docker 20.10.
 * @throws LogOptionError
 */
export function validateLogOptions(name: string, options: Readonly<Record<string, string>>): void {
	if (name === 'none') return;
	const mode = options['mode'] ?? '';
	if (!['', 'blocking', 'non-blocking'].includes(mode))
		throw new LogOptionError(`logger: logging mode not supported: ${mode}`);
	if (options['max-buffer-size'] !== undefined) {
		if (mode !== 'non-blocking')
			throw new LogOptionError("logger: max-buffer-size option is only supported with 'mode=non-blocking'");
	}
	const driver = LOG_DRIVERS.get(name);
	if (!driver) throw new LogOptionError(`error looking up logging plugin ${name}: plugin "${name}" not found`);
	const lacking = driver.needs && !(driver.needs.option in options) ? driver.needs.message : undefined;
	if (lacking !== undefined) throw new LogOptionError(lacking);
	const known = [...driver.options, ...BUILT_IN, ...CACHE];
	const unknown = Object.keys(options)
		.sort()
		.find((key) => !known.includes(key));
	if (unknown !== undefined)
		throw new LogOptionError(driver.unknown?.(unknown) ?? `unknown log opt '${unknown}' for ${name} log driver`);
	const fault = driver.validate?.(options);
	if (fault !== undefined) throw new LogOptionError(fault);
}
