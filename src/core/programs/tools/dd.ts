import { FileError } from '../../sim/fs/files.ts';
import type { Process } from '../../sim/process.ts';
import type { ReadEnd, WriteEnd } from '../../sim/stream.ts';
import type { Sys } from '../../sim/sys.ts';
import { joinBytes, splitBytes } from '../../sim/utf8.ts';
import { openInput, openOutput } from '../common/input.ts';
import { Failure, plainProgram } from '../common/options.ts';
import { parseSize } from './bytes.ts';

const TRY = "\nTry 'dd --help' for more information.";
/** Operands that we can safely ignore, because they only affect buffering and syncing. */
const IGNORED_OPERANDS = /^(conv=(fsync|fdatasync)|iflag=(fullblock|direct)|oflag=(direct|d?sync))$/;

export const dd = plainProgram('dd', function* (sys) {
	const settings = new Map<string, string>();
	for (const word of sys.argv.slice(1)) {
		const [, name = '', value = ''] = /^(\w+)=(.*)$/s.exec(word) ?? [];
		if (['if', 'of', 'bs', 'count', 'skip', 'status'].includes(name)) settings.set(name, value);
		else if (!/^(conv|[io]flag|seek|[ioc]bs)$/.test(name)) throw new Failure(`unrecognized operand ‘${word}’${TRY}`, 1);
		else if (!IGNORED_OPERANDS.test(word)) throw new Failure(`swarmlab does not simulate ${word}`, 1);
	}
	const number = (name: string, otherwise: number): number => {
		const size = settings.has(name) ? parseSize(settings.get(name)!) : otherwise;
		if (size === undefined || (size === 0 && name === 'bs'))
			throw new Failure(`invalid number: ‘${settings.get(name)}’`, 1);
		return size;
	};
	const block = number('bs', 512);
	const [skip, wanted] = [block * number('skip', 0), block * number('count', Infinity)];
	const input = opened(settings.get('if'), (path) => openInput(sys, path)) ?? sys.stdin;
	const output = opened(settings.get('of'), (path) => openOutput(sys, path)) ?? sys.stdout;
	const started = sys.machine.sim.now;
	const { bytes, error } = yield* copy(input, output, skip, wanted);
	if (error) yield* sys.stderr.write(`dd: error writing '${settings.get('of') ?? 'standard output'}': ${error.text}\n`);
	if (settings.get('status') !== 'none')
		yield* sys.stderr.write(report(sys, bytes, block, started, settings.get('status')));
	return error ? 1 : 0;
});

function opened<T>(path: string | undefined, open: (path: string) => T): T | undefined {
	try {
		return path === undefined ? undefined : open(path);
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
		throw new Failure(`failed to open '${path}': ${error.text}`, 1);
	}
}

function* copy(
	input: ReadEnd,
	output: WriteEnd,
	skip: number,
	wanted: number
): Process<{ bytes: number; error?: FileError }> {
	let bytes = 0;
	for (let toSkip = skip; bytes < wanted;) {
		const chunk = yield* input.read();
		if (chunk === undefined) break;
		const all = splitBytes(chunk);
		const piece = all.slice(toSkip, toSkip + wanted - bytes);
		toSkip = Math.max(0, toSkip - all.length);
		try {
			yield* output.write(joinBytes(piece));
		} catch (error) {
			if (!(error instanceof FileError)) throw error;
			return { bytes, error };
		}
		bytes += piece.length;
	}
	return { bytes };
}

function report(sys: Sys, bytes: number, block: number, started: number, status: string | undefined): string {
	const records = `${Math.floor(bytes / block)}+${bytes % block === 0 ? 0 : 1} records`;
	const counts = `${records} in\n${records} out\n`;
	if (status === 'noxfer' || sys.machine.hasBusybox) return counts;
	const seconds = Math.max(1, sys.machine.sim.now - started) / 1000;
	const human = (number: number, base: number, units: readonly string[]): string => {
		const power = Math.max(1, Math.min(3, Math.floor(Math.log(number) / Math.log(base))));
		const scaled = number / base ** power;
		return `${scaled.toFixed(scaled < 9.95 ? 1 : 0)} ${units[power - 1]}`;
	};
	const decimal = (number: number): string => human(number, 1000, ['kB', 'MB', 'GB']);
	const sizes =
		bytes < 1000 ? '' : ` (${decimal(bytes)}${bytes < 1024 ? '' : `, ${human(bytes, 1024, ['KiB', 'MiB', 'GiB'])}`})`;
	return `${counts}${bytes} byte${bytes === 1 ? '' : 's'}${sizes} copied, ${seconds} s, ${decimal(bytes / seconds)}/s\n`;
}
