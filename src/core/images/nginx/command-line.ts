import { absolutePath } from '../../sim/fs/paths.ts';
import type { SignalName } from '../../sim/process.ts';
import { PREFIX } from './config.ts';

export const SIGNALS = new Map<string, SignalName>([
	['stop', 'SIGTERM'],
	['quit', 'SIGQUIT'],
	['reload', 'SIGHUP'],
	['reopen', 'SIGUSR1']
]);

export const USAGE = `Usage: nginx [-?hvVtTq] [-s signal] [-p prefix]
             [-e filename] [-c filename] [-g directives]

Options:
  -?,-h         : this help
  -v            : show version and exit
  -V            : show version and configure options then exit
  -t            : test configuration and exit
  -T            : test configuration, dump it and exit
  -q            : suppress non-error messages during configuration testing
  -s signal     : send signal to a master process: stop, quit, reopen, reload
  -p prefix     : set prefix path (default: /etc/nginx/)
  -e filename   : set error log file (default: /var/log/nginx/error.log)
  -c filename   : set configuration file (default: /etc/nginx/nginx.conf)
  -g directives : set global directives out of configuration file

`;

const VALUES = new Map([
	['p', 'directory name'],
	['e', 'file name'],
	['c', 'file name'],
	['g', 'parameter'],
	['s', 'parameter']
]);

/**
 * Parses nginx's command line. Returns the option values by letter, or an error message. Source: nginx.c,
 * ngx_get_options.
 */
export function parseOptions(args: readonly string[]): Map<string, string> | string {
	const options = new Map<string, string>();
	for (const rest = [...args]; rest.length > 0;) {
		const word = rest.shift()!;
		if (!word.startsWith('-')) return `invalid option: "${word}"`;
		for (let at = 1; at < word.length; at++) {
			const letter = word[at]!;
			if (!VALUES.has(letter)) {
				if (!'?hvVtTq'.includes(letter)) return `invalid option: "${letter}"`;
				options.set(letter, '');
				continue;
			}
			const value = word.slice(at + 1) || rest.shift();
			if (value === undefined) return `option "-${letter}" requires ${VALUES.get(letter)}`;
			if (letter === 's' && !SIGNALS.has(value)) return `invalid option: "-s ${value}"`;
			options.set(letter, value);
			break;
		}
	}
	return options;
}

export function configFileOf(options: ReadonlyMap<string, string>): string {
	return absolutePath(PREFIX, options.get('c') ?? 'nginx.conf');
}
