import type { Options } from '../../formats/getopt.ts';
import type { Process } from '../../sim/process.ts';
import type { Sys } from '../../sim/sys.ts';
import { UNIT } from './docker-unit.ts';
import { filesOf } from './definition.ts';
import { edit } from './edit.ts';
import { changeLinks, enablementOf } from './enablement.ts';
import type { UnitManager } from './manager.ts';
import { propertiesOf, status } from './status.ts';
import { ADMIN_FOLDER, type UnitName } from './unit-files.ts';
import { parseSignal } from '../../shell/process/processes.ts';

/** The arguments for running a systemctl command on one of Docker's units. */
export interface VerbContext {
	sys: Sys;
	manager: UnitManager;
	options: Options;
	verb: string;
	name: UnitName;
}

export const VERBS: Readonly<Record<string, (call: VerbContext) => Process<number>>> = {
	start: job,
	stop: job,
	restart: job,
	'try-restart': job,
	reload,
	'reload-or-restart': (call) =>
		call.name === UNIT && call.manager.state(UNIT) === 'active' ? reload(call) : job(call),
	kill,
	enable: relink,
	disable: relink,
	reenable: relink,
	mask: relink,
	unmask: relink,
	'is-active': (call) => reportState(call, call.manager.state(call.name), 3),
	'is-failed': (call) => reportState(call, call.manager.state(call.name), 1),
	'is-enabled': (call) => reportState(call, enablementOf(call.sys.machine.files, call.name) ?? 'not-found', 1),
	edit: ({ sys, manager, name, options }) => edit(sys, manager, name, options.has('l')),
	*status(call) {
		const { sys, manager, name, options } = call;
		if (name === 'docker.socket' && manager.state(name) === 'inactive') manager.noteSocket();
		yield* warnIfChanged(call);
		yield* sys.stdout.write(yield* status(manager, name, Number(options.value('n') ?? 10)));
		return manager.state(name) === 'active' ? 0 : 3;
	},
	*'reset-failed'({ manager, name }) {
		if (name === UNIT) manager.machine.unit.resetFailed();
		return 0;
	},
	*cat({ sys, manager, name }) {
		const files = filesOf(sys.machine.files, name);
		if (manager.needsReload(name))
			yield* sys.stderr.write(
				`# Warning: ${name} changed on disk, the version systemd has loaded is outdated.\n# This output shows the current version of the unit's original fragment and drop-in files.\n# If fragments or drop-ins were added or removed, they are not properly reflected in this output.\n# Run 'systemctl daemon-reload' to reload units.\n`
			);
		yield* sys.stdout.write(
			files[0]?.text === ''
				? `# Unit ${name} is masked.\n`
				: files.map(({ path, text }) => `# ${path}\n${text}`).join('\n')
		);
		return 0;
	},
	*show({ sys, manager, name, options }) {
		const properties = propertiesOf(manager, name);
		const asked = [...options.values('p'), ...options.values('P')].flatMap((list) => list.split(','));
		if (asked.length === 0 || asked.some((key) => !Object.hasOwn(properties, key)))
			sys.machine.sim.notes.show("Swarmlab's units only have a few of systemd's properties.");
		for (const [key, value] of Object.entries(properties))
			if (asked.length === 0 || asked.includes(key))
				yield* sys.stdout.write(`${options.has('V') || options.has('P') ? '' : `${key}=`}${value}\n`);
		return 0;
	},
	*revert({ sys, manager, name }) {
		const { files } = sys.machine;
		const folder = `${ADMIN_FOLDER}/${name}.d`;
		const dropIns = files.isDirectory(folder) ? files.list(folder).map((each) => `${folder}/${each}`) : [];
		for (const path of [...dropIns, folder, `${ADMIN_FOLDER}/${name}`].filter((each) => files.exists(each))) {
			files.removeTree(path);
			yield* sys.stderr.write(`Removed "${path}".\n`);
		}
		manager.readUnits();
		return 0;
	}
};

function* reportState(
	{ sys, manager, name, options, verb }: VerbContext,
	state: string,
	otherwise: number
): Process<number> {
	if (name === 'docker.socket' && manager.wouldListen) manager.noteSocket();
	if (!options.has('q')) yield* sys.stdout.write(`${state}\n`);
	return verb === `is-${state}` ? 0 : otherwise;
}

function* warnIfChanged({ sys, manager, name }: VerbContext): Process<void> {
	if (manager.needsReload(name))
		yield* sys.stderr.write(
			`Warning: The unit file, source configuration file or drop-ins of ${name} changed on disk. Run 'systemctl daemon-reload' to reload units.\n`
		);
}

/**
 * Starts, stops or restarts a unit, and waits for completion. If the unit file is invalid, a restart fails without
 * stopping the unit.
 */
function* job(call: VerbContext): Process<number> {
	const { sys, manager, name, verb } = call;
	const refusal = verb === 'stop' ? undefined : manager.loadFailure(name);
	if (refusal) {
		yield* sys.stderr.write(`Failed to ${verb} ${name}: ${refusal.text}\n`);
		return refusal.code;
	}
	yield* warnIfChanged(call);
	if (verb === 'try-restart' && manager.state(name) !== 'active') return 0;
	const wasUp = manager.state(UNIT) === 'active';
	if (verb !== 'start') yield* manager.stop(name);
	const failure = verb === 'stop' ? undefined : yield* manager.start(name === 'docker.socket' && wasUp ? UNIT : name);
	if (failure) yield* sys.stderr.write(`${failure.text}\n`);
	return failure?.code ?? 0;
}

/** Reloads Docker by sending SIGHUP. The command succeeds even if daemon.json is invalid. */
function* reload(call: VerbContext): Process<number> {
	const { sys, manager, name } = call;
	const { unit } = manager.machine;
	if (name !== UNIT || !unit.daemon.isUp) {
		yield* sys.stderr.write(
			name === UNIT
				? `${name} is not active, cannot reload.\n`
				: `Failed to reload ${name}: Job type reload is not applicable for unit ${name}.\n`
		);
		return name === UNIT ? 1 : 3;
	}
	yield* warnIfChanged(call);
	unit.logSystemd(`Reloading ${unit.name}...`);
	unit.signal('SIGHUP');
	unit.logSystemd(`Reloaded ${unit.name}.`);
	return 0;
}

/** Signals the unit's main process. */
function* kill({ sys, manager, name, options }: VerbContext): Process<number> {
	const text = options.value('s') ?? 'TERM';
	const signal = parseSignal(text);
	if (!signal) {
		yield* sys.stderr.write(`Failed to parse signal string "${text}".\n`);
		return 1;
	}
	if (manager.state(name) === 'active' && !(name === UNIT && manager.machine.unit.signal(signal)))
		sys.machine.sim.notes.ignored('sending this signal to this process');
	return 0;
}

function* relink(call: VerbContext): Process<number> {
	const { sys, manager, name, verb, options } = call;
	const { text, code } = changeLinks(sys.machine.files, name, verb);
	if (text !== '' && (code !== 0 || !options.has('q'))) yield* sys.stderr.write(text);
	if (code !== 0) return code;
	if (!options.has('R')) manager.readUnits();
	return options.has('N') && /^(enable|disable|mask)$/.test(verb)
		? yield* job({ ...call, verb: verb === 'enable' ? 'start' : 'stop' })
		: 0;
}
