import type { Program } from '../../sim/sys.ts';

/** Imitates `stty` of coreutils 9.1. Only plain `stty` and `stty size` are supported. */
export const stty: Program = {
	name: 'stty',
	*run(sys) {
		const [setting, ...more] = sys.argv.slice(1);
		const terminal = sys.terminal(0);
		if (!terminal) {
			yield* sys.stderr.write("stty: 'standard input': Inappropriate ioctl for device\n");
			return 1;
		}
		if (setting === 'size' && more.length === 0) {
			yield* sys.stdout.write(`${terminal.rows} ${terminal.columns}\n`);
			return 0;
		}
		if (setting === undefined) {
			yield* sys.stdout.write('speed 38400 baud; line = 0;\n-brkint -imaxbel\n');
			return 0;
		}
		yield* sys.stderr.write(`stty: swarmlab does not simulate ${setting}\n`);
		return 1;
	}
};

/** Imitates `tput` of ncurses 6.4 with TERM=xterm-256color, for the most common capabilities. */
export const tput: Program = {
	name: 'tput',
	*run(sys) {
		const [name = '', value = ''] = sys.argv.slice(1);
		const terminal = sys.terminal(1) ?? sys.terminal(2) ?? sys.terminal(0);
		const codes: Readonly<Record<string, string>> = {
			cols: `${terminal?.columns ?? 80}\n`,
			lines: `${terminal?.rows ?? 24}\n`,
			clear: '\x1b[H\x1b[2J\x1b[3J',
			bold: '\x1b[1m',
			sgr0: '\x1b(B\x1b[m',
			setaf: /^[0-7]$/.test(value) ? `\x1b[3${value}m` : ''
		};
		const code = codes[name];
		if (code === undefined) {
			yield* sys.stderr.write(`tput: unknown terminfo capability '${name}'\n`);
			return 4;
		}
		yield* sys.stdout.write(code);
		return 0;
	}
};
