import { parentPath } from '../../sim/fs/paths.ts';
import type { Process } from '../../sim/process.ts';
import { UNIT } from './docker-unit.ts';
import { dayTime } from '../journalctl.ts';
import { listOf } from './definition.ts';
import { enablementOf } from './enablement.ts';
import type { UnitManager } from './manager.ts';
import type { UnitName } from './unit-files.ts';

type Row = [name: string, value: string];

const SUB_STATES = {
	active: 'running',
	deactivating: 'stop-sigterm',
	activating: 'auto-restart',
	failed: 'failed',
	inactive: 'dead'
};

/** Returns the unit properties that `systemctl show` prints. */
export function propertiesOf(manager: UnitManager, name: UnitName): Record<string, string> {
	const { unit, files } = manager.machine;
	const definition = manager.definition(name);
	const state = manager.state(name);
	const last = (key: string): string | undefined => definition.settings.get(key)?.at(-1);
	const [main = '', ...dropIns] = definition.files.map(({ path }) => path);
	const command = listOf(definition, 'ExecStart');
	return {
		...(name === UNIT && {
			Restart: last('Restart') ?? 'no',
			MainPID: String(unit.daemon.isUp ? unit.pid : 0),
			Result: unit.isFailed ? 'exit-code' : 'success',
			ExecStart: `{ path=${command[0] ?? ''} ; argv[]=${command.join(' ')} ; ignore_errors=no }`,
			Environment: listOf(definition, 'Environment').join(' ')
		}),
		Id: name,
		RequiresMountsFor: listOf(definition, 'RequiresMountsFor').join(' '),
		Description: last('Description') ?? name,
		LoadState: definition.state,
		ActiveState: state,
		SubState: name === 'docker.socket' && state === 'active' && !unit.daemon.isUp ? 'listening' : SUB_STATES[state],
		FragmentPath: main,
		DropInPaths: dropIns.join(' '),
		UnitFileState: enablementOf(files, name) ?? '',
		NeedDaemonReload: manager.needsReload(name) ? 'yes' : 'no'
	};
}

/** Returns the output of `systemctl status`: the unit's state and its latest log lines. */
export function* status(manager: UnitManager, name: UnitName, lineCount: number): Process<string> {
	const { style, journal, sinceMs, nowMs } = manager.machine.unit;
	const { Description, SubState, FragmentPath, UnitFileState } = propertiesOf(manager, name);
	const definition = manager.definition(name);
	const state = manager.state(name);
	const markOf = (shown: string): string =>
		!style.hasStateSymbols ? '●' : shown === 'failed' ? '×' : shown === 'inactive' ? '○' : '●';
	const hasTrigger = style.isWide && manager.definition('docker.socket').state === 'loaded';
	const width = style.isWide ? 11 : 8;
	const result =
		state === 'failed' || state === 'activating'
			? ` (Result: ${name === UNIT ? 'exit-code' : 'service-start-limit-hit'})`
			: '';
	const since = name !== UNIT || sinceMs === 0 ? '' : ` since ${dayTime(sinceMs)}; ${ago(nowMs - sinceMs)} ago`;
	const loaded =
		definition.state === 'loaded'
			? `${FragmentPath}; ${UnitFileState}${style.preset}`
			: `Reason: ${manager.loadFailure(name)!.text.split('\n')[0]}`;
	const rows: Row[] = [
		['Loaded', `${definition.state} (${loaded})`],
		['Drop-In', dropInLines(definition.files.slice(1).map(({ path }) => path)).join(`\n${' '.repeat(width + 2)}`)],
		['Active', `${state}${state === 'failed' ? '' : ` (${SubState})`}${result}${since}`],
		['TriggeredBy', hasTrigger && name === UNIT ? `${markOf(manager.state('docker.socket'))} docker.socket` : ''],
		['Triggers', hasTrigger && name === 'docker.socket' ? `${markOf(manager.state(UNIT))} ${UNIT}` : ''],
		['Docs', listOf(definition, 'Documentation').join(' ')],
		...(name === UNIT ? processRows(manager, width) : [])
	];
	const lines = (yield* journal.read()).filter(
		(entry) => entry.unit === name && ['systemd', 'dockerd'].includes(entry.identifier)
	);
	return [
		`${markOf(state)} ${name}${Description === name ? '' : ` - ${Description}`}`,
		...rows.filter(([, value]) => value !== '').map(([title, value]) => `${title.padStart(width)}: ${value}`),
		...(lineCount > 0 && lines.length > 0 ? ['', ...lines.slice(-lineCount).map((entry) => journal.line(entry))] : []),
		''
	].join('\n');
}

function dropInLines(paths: readonly string[]): string[] {
	return [...new Set(paths.map(parentPath))].flatMap((folder) => {
		const names = paths.filter((path) => path.startsWith(folder)).map((path) => path.slice(folder.length));
		return [folder.slice(0, -1), `└─${names.join(', ')}`];
	});
}

function processRows({ machine }: UnitManager, width: number): Row[] {
	const { pid, daemon, isFailed, commandLine, exitStatus } = machine.unit;
	if (pid === 0) return [];
	if (daemon.isUp)
		return [
			['Main PID', `${pid} (dockerd)`],
			['CGroup', `/system.slice/${UNIT}\n${' '.repeat(width + 2)}└─${pid} ${commandLine}`]
		];
	const code = `(code=exited, status=${isFailed ? exitStatus : '0/SUCCESS'})`;
	return [
		['Process', `${pid} ExecStart=${commandLine} ${code}`],
		['Main PID', `${pid} ${code}`]
	];
}

/**
 * Formats an elapsed time, e.g. '4s', '1min 33s' or '2h 5min'. Source: format_timestamp_relative in systemd
 * src/basic/time-util.c.
 */
function ago(ms: number): string {
	const seconds = Math.floor(ms / 1000);
	if (seconds < 1) return `${ms}ms`;
	if (seconds < 60) return `${seconds}s`;
	const minutes = Math.floor(seconds / 60);
	if (minutes < 60) return `${minutes}min${seconds % 60 ? ` ${seconds % 60}s` : ''}`;
	return `${Math.floor(minutes / 60)}h${minutes % 60 ? ` ${minutes % 60}min` : ''}`;
}
