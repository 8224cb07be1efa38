import type { Options } from '../../formats/getopt.ts';
import { Failure, gnuProgram, parseOptions, plainProgram, type Cli } from '../../programs/common/options.ts';
import type { Process } from '../../sim/process.ts';
import type { Program, Sys } from '../../sim/sys.ts';
import { UNIT } from './docker-unit.ts';
import { enablementOf } from './enablement.ts';
import { filesOf } from './definition.ts';
import { unitList } from './lists.ts';
import type { UnitManager } from './manager.ts';
import { OTHER_UNITS, OTHER_VERBS, UNSIMULATED_UNITS } from './other-units.ts';
import { UNIT_NAMES } from './unit-files.ts';
import { VERBS } from './verbs.ts';
import { powerTarget } from './runlevels.ts';

export { hostnamectl } from './hostnamectl.ts';
export { UnitManager } from './manager.ts';
export { telinit as init, telinit } from './runlevels.ts';

const ALL_VERBS = [
	...Object.keys(VERBS),
	'daemon-reload',
	'list-units',
	'list-unit-files',
	'poweroff',
	'reboot'
].sort();
const SERVICE_VERBS = ['start', 'stop', 'restart', 'reload', 'status'];
const UNSIMULATED_VERBS =
	/^((list|set|unset|get|show|import|add|log|service|try)-.+|is-system-running|clean|freeze|thaw|isolate|preset(-all)?|link|bind|cancel|default|rescue|emergency|kexec|suspend|hibernate|help|force-reload|condrestart)$/;

const CLI: Cli = {
	name: 'systemctl',
	short: 'afiln:p:P:qs:t:S:',
	valued: 'W',
	// prettier-ignore
	long: {
		all: 'a', force: 'f', full: 'l', lines: 'n', property: 'p', quiet: 'q', type: 't', state: 'S', failed: 'F', now: 'N', value: 'V',
		signal: 's', 'kill-who': 'W', 'kill-whom': 'W',
		'no-legend': 'L', 'no-reload': 'R', 'no-pager': 'i', 'no-ask-password': 'i', 'no-block': 'i', 'no-wall': 'i', plain: 'i', system: 'i'
	},
	unsimulated: 'h H M o r T user global runtime root output wait version reverse dry-run host',
	help: `systemctl [OPTIONS...] COMMAND [UNIT...]\n\nCommands:\n  ${ALL_VERBS.join('\n  ')}`
};

export function completions(words: readonly string[]): string[] {
	if (words[0] === 'hostnamectl') return words.length === 1 ? ['hostname', 'set-hostname', 'status'] : [];
	if (words[0]?.endsWith('init')) return [];
	if (words[0] !== 'service') return words.length === 1 ? ALL_VERBS : ['docker'];
	return [['docker'], SERVICE_VERBS][words.length - 1] ?? [];
}

export function systemctl(manager: UnitManager): Program {
	return gnuProgram(CLI, function* (sys, options) {
		const [verb = 'list-units', ...names] = options.operands;
		const shutdown = powerTarget(sys, /^(start|isolate)$/.test(verb) ? (names[0] ?? '') : `${verb}.target`);
		if (shutdown) return yield* shutdown;
		if (/^daemon-re(load|exec)$/.test(verb)) manager.readUnits();
		else if (/^list-unit(s|-files)$/.test(verb)) yield* sys.stdout.write(unitList(manager, options));
		else if (verb === 'reset-failed' && names.length === 0) manager.machine.unit.resetFailed();
		else if (Object.hasOwn(VERBS, verb) && names.length > 0) return yield* forUnits(sys, manager, options, verb, names);
		else if (/^(status|show)$/.test(verb)) throw new Failure(`swarmlab does not simulate ${verb} without a unit`, 1);
		else if (UNSIMULATED_VERBS.test(verb)) throw new Failure(`swarmlab does not simulate ${verb}`, 1);
		else {
			yield* sys.stderr.write(Object.hasOwn(VERBS, verb) ? 'Too few arguments.\n' : `Unknown command verb ${verb}.\n`);
			return 1;
		}
		return 0;
	});
}

/** `service docker restart` is the same as `systemctl restart docker`. */
export function service(manager: UnitManager): Program {
	return plainProgram('service', function* (sys) {
		const [name = '-', verb = ''] = sys.argv.slice(1);
		if (name === '--status-all') throw new Failure(`swarmlab does not simulate ${name}`, 1);
		if (name.startsWith('-')) {
			yield* sys.stderr.write(
				'Usage: service < option > | --status-all | [ service_name [ command | --full-restart ] ]\n'
			);
			return 1;
		}
		if (OTHER_VERBS.test(verb) && (name !== 'docker' || !verb.includes('able')))
			return yield* forUnits(sys, manager, parseOptions(CLI, []), verb, [name]);
		yield* sys.stderr.write(`Usage: service ${name} {start|stop|restart|status}\n`);
		return 2;
	});
}

function* forUnits(
	sys: Sys,
	manager: UnitManager,
	options: Options,
	verb: string,
	words: readonly string[]
): Process<number> {
	const { machine, wouldListen } = manager;
	const codes: number[] = [];
	for (const word of words) {
		const full = /\.(service|socket|target|mount|timer)$/.test(word) ? word : `${word}.service`;
		const name = UNIT_NAMES.find((each) => each === full && machine.hasDaemon);
		const other = OTHER_UNITS.find(({ names }) => names.includes(full));
		if (codes.length > 0 && /^(status|cat|show)$/.test(verb)) yield* sys.stdout.write('\n');
		if (name) codes.push(yield* VERBS[verb]!({ sys, manager, options, verb, name }));
		else if (other && OTHER_VERBS.test(verb)) codes.push(yield* other.control(machine, sys, verb));
		else if (
			other ||
			UNSIMULATED_UNITS.test(full) ||
			filesOf(machine.files, full).length > 0 ||
			/mask|show|edit|revert/.test(verb)
		) {
			yield* sys.stderr.write(`systemctl: swarmlab does not simulate ${verb} for ${full}\n`);
			codes.push(1);
		} else codes.push(yield* notFound(sys, options, verb, full));
	}
	if (manager.wouldListen && !wouldListen) {
		if (machine.unit.style.namesUnit && !options.has('q'))
			yield* sys.stderr.write(`Warning: Stopping ${UNIT}, but it can still be activated by:\n  docker.socket\n`);
		// Only show the note in interactive use, because it would reveal what a lesson's setup script has broken.
		if (sys.terminal(2)) manager.noteSocket();
	}
	// systemd 257 prints a warning here, and Debian 12's systemd 252 doesn't.
	const isOnlySocket =
		verb === 'disable' &&
		enablementOf(machine.files, UNIT) === 'disabled' &&
		enablementOf(machine.files, 'docker.socket') === 'enabled';
	if (isOnlySocket && (sys.terminal(2) || !machine.sim.notes.isInLesson))
		machine.sim.notes.show(
			"Swarmlab's systemd doesn't warn about this, but newer versions do: docker.socket can still start a disabled Docker. To keep Docker off, also use: systemctl disable --now docker.socket"
		);
	if (manager.state(UNIT) === 'active' && manager.state('containerd.service') !== 'active')
		machine.sim.notes.ignored('stopping containerd while Docker is running');
	// Queries such as `is-active` succeed if any of the units matches.
	return verb.startsWith('is-') ? Math.min(...codes) : (codes.find((code) => code !== 0) ?? 0);
}

function* notFound(sys: Sys, options: Options, verb: string, name: string): Process<number> {
	if (verb === 'is-active' || verb === 'is-failed') {
		if (!options.has('q')) yield* sys.stdout.write('inactive\n');
		return verb === 'is-active' ? 3 : 1;
	}
	const answers: [verbs: RegExp, text: string, code: number][] = [
		[/status/, `Unit ${name} could not be found.`, 4],
		[/cat/, `No files found for ${name}.`, 1],
		[/is-enabled/, `Failed to get unit file state for ${name}: No such file or directory`, 1],
		[/able/, `Failed to ${verb} unit: Unit file ${name} does not exist.`, 1],
		[/./, `Failed to ${verb} ${name}: Unit ${name} not ${verb === 'stop' ? 'loaded' : 'found'}.`, 5]
	];
	const [, text, code] = answers.find(([verbs]) => verbs.test(verb))!;
	yield* sys.stderr.write(`${text}\n`);
	return code;
}
