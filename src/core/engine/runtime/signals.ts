import { ApiError } from '../../api/error.ts';
import { SIGNAL_NUMBER, type SignalName } from '../../sim/process.ts';

/** Parses a signal name or number ('SIGTERM', 'term', '15'). Returns undefined if it's unknown. */
export function parseSignal(text: string): SignalName | undefined {
	const upper = text.toUpperCase();
	const names = Object.keys(SIGNAL_NUMBER) as SignalName[];
	return names.find((name) => name === upper || name === `SIG${upper}` || String(SIGNAL_NUMBER[name]) === text);
}

/**
 * Validates a signal name or number. An empty string means the default signal.
 * @throws ApiError (400)
 */
export function checkSignal(text: string): void {
	if (text !== '' && !isLinuxSignal(text) && !/^[1-9]\d+$/.test(text))
		throw new ApiError('invalid', `Invalid signal: ${text}`);
}

/** True if the text names a Linux signal, including signals that we don't simulate. */
export function isLinuxSignal(text: string): boolean {
	return (
		parseSignal(text) !== undefined ||
		/^(SIG)?(USR1|USR2|CONT|STOP|ALRM|CHLD|TSTP|TTIN|TTOU|URG|XCPU|IO|PWR|SYS|TRAP|ABRT|BUS|FPE|ILL|SEGV)$|^([1-9]|[1-5]\d|6[0-4])$/i.test(
			text
		)
	);
}
