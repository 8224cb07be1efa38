import { activeFaultsOn, type ActiveFault } from '../../../core/view/diagnosis/active-faults.ts';
import type { Question } from '../../../core/sandbox/answer.ts';
import type { ClusterView } from '../../../core/view/cluster.ts';
import type { IconName } from '../../ui/icons/icons.ts';
import { machineActions, type MachineAction } from './machine-actions.ts';
import type { ValueFault } from './values.ts';
import type { BreakingTexts } from '../../../languages/en/cluster/breaking.ts';

/**
 * A page of a machine's menu: the main page, the other faults, the list of links, the faults of ports, disk, clock and
 * registry, the questions of "What if?", or the link between machines `a` and `b`.
 */
export type Page = 'machine' | 'others' | 'links' | 'more' | 'whatIf' | { a: string; b: string };

export interface MenuRow {
	/** The shortcut key that activates this item while the menu is open. */
	key?: string;
	icon: IconName;
	text: string;
	/** The arguments of the `fault` command that this item runs. */
	fault?: string;
	/** The submenu that this item opens. */
	page?: Page;
	/** True if this item opens the network partition dialog. */
	isSplit?: true;
	/** If set, this item opens a dialog that asks for the fault's value. */
	value?: ValueFault;
	/** If set, this item tries that on a copy. */
	mishap?: Question['mishap'];
}

/** The items of a menu page, in two groups: items that repair faults, and items that inject them. */
export interface MenuRows {
	repairs: MenuRow[];
	breaks: MenuRow[];
}

/**
 * Returns the items of a machine's menu. `mainRows` and `otherRows` divide them between two pages.
 * @param task the name of a running task that the menu offers to kill, or ''
 * @param textOf returns the translated label of an action
 */
export function machineRows(
	cluster: ClusterView,
	machine: string,
	task: string,
	t: BreakingTexts,
	textOf: (word: MachineAction['textKey']) => string
): MenuRows {
	const actions = machineActions(cluster, machine, task).map((action) => ({
		...action,
		icon: action.isRepair ? ('check' as const) : action.icon,
		text: textOf(action.textKey)
	}));
	const repairs: MenuRow[] = actions.filter((action) => action.isRepair);
	for (const broken of activeFaultsOn(cluster, machine)) {
		const text = undoText(broken, t);
		if (text !== undefined) repairs.push({ icon: 'check', text, fault: broken.undo });
	}
	for (const { a, b } of cluster.faults.links) {
		if (a !== machine && b !== machine) continue;
		repairs.push({ icon: 'check', text: t.undo.link(a === machine ? b : a), fault: `heal ${a}-${b}` });
	}
	if (cluster.faults.registry !== 'up') repairs.push({ icon: 'check', text: t.undo.registry, fault: 'registry on' });
	const breaks: MenuRow[] = actions.filter((action) => !action.isRepair);
	const stop = breaks.findIndex(({ fault }) => fault === `stop ${machine}`);
	if (stop >= 0) breaks.splice(stop + 1, 0, { key: 'D', icon: 'cross', text: t.kill, fault: `kill ${machine}` });
	if (cluster.machines.size > 1) {
		breaks.push({ key: 'N', icon: 'cut', text: t.split, isSplit: true });
		breaks.push({ key: 'L', icon: 'link', text: t.links, page: 'links' });
	}
	breaks.push({ key: 'M', icon: 'bolt', text: t.more, page: 'more' });
	return { repairs, breaks };
}

/** The keys of the faults that lessons use most: killing a task, stopping Docker, cutting the power or the network. */
const MAIN_KEYS: readonly (string | undefined)[] = ['K', 'S', 'P', 'C'];

export function mainRows({ repairs, breaks }: MenuRows, t: BreakingTexts): MenuRows {
	const others: MenuRow = { icon: 'bolt', text: t.others, page: 'others' };
	return { repairs, breaks: [...breaks.filter(({ key }) => MAIN_KEYS.includes(key)), others] };
}

export function otherRows({ breaks }: MenuRows): MenuRows {
	return { repairs: [], breaks: breaks.filter(({ key }) => !MAIN_KEYS.includes(key)) };
}

/** Returns the label for repairing a fault, or undefined if `machineActions` already has an item for that repair. */
function undoText(broken: ActiveFault, t: BreakingTexts): string | undefined {
	if (broken.kind === 'port') return t.undo.port(broken.port);
	return broken.kind === 'disk' || broken.kind === 'clock' ? t.undo[broken.kind] : undefined;
}

/**
 * Returns the items of the links submenu: one per other machine, followed by faults that drop messages throughout the
 * cluster.
 */
export function linksRows(cluster: ClusterView, machine: string, t: BreakingTexts): MenuRows {
	const others = [...cluster.machines.keys()].filter((name) => name !== machine);
	const { loss } = cluster.faults;
	return {
		repairs: LOSSES_OF.filter((of) => loss[of] > 0).map((of) => ({
			icon: 'check',
			text: t.undo.lossOf[of],
			fault: `drop ${of} 0%`
		})),
		breaks: [
			...others.map((other): MenuRow => ({ icon: 'link', text: other, page: { a: machine, b: other } })),
			...LOSSES_OF.map((of): MenuRow => ({
				icon: 'bolt',
				text: t.lossOf[of],
				value: { kind: 'loss', prefix: `drop ${of}` }
			}))
		]
	};
}

/** Returns the questions that make sense for a machine as it is. One without power has none. */
export function whatIfRows(cluster: ClusterView, machine: string, t: BreakingTexts): MenuRows {
	const { power, paused, nodeId } = cluster.machine(machine);
	const isDrainable = (cluster.bestStore()?.nodes.get(nodeId)?.availability ?? 'drain') !== 'drain';
	const rows: (MenuRow | false)[] = [
		{ icon: 'power', text: t.whatIf.powerOff, mishap: 'powerOff' },
		!paused && { icon: 'again', text: t.whatIf.reboot, mishap: 'reboot' },
		isDrainable && { icon: 'outdent', text: t.whatIf.drain, mishap: 'drain' }
	];
	return { repairs: [], breaks: power === 'off' ? [] : rows.filter((row) => row !== false) };
}

const LOSSES_OF = ['raft', 'call'] as const;

const DELAYS_MS = [200, 2000];
const LOSSES = [30, 80];

export function linkRows(cluster: ClusterView, { a, b }: { a: string; b: string }, t: BreakingTexts): MenuRows {
	const pair = `${a}-${b}`;
	const [first, second] = [a, b].sort();
	const problem = cluster.faults.links.find((link) => link.a === first && link.b === second);
	const breaks: MenuRow[] = [
		...DELAYS_MS.map((ms): MenuRow => ({ icon: 'bolt', text: t.delay(ms), fault: `delay ${pair} ${ms}ms` })),
		{ icon: 'bolt', text: t.otherDelay, value: { kind: 'delay', prefix: `delay ${pair}` } },
		...LOSSES.map((percent): MenuRow => ({ icon: 'bolt', text: t.loss(percent), fault: `drop ${pair} ${percent}%` })),
		{ icon: 'bolt', text: t.otherLoss, value: { kind: 'loss', prefix: `drop ${pair}` } }
	];
	if (!problem?.isCut) breaks.push({ icon: 'cut', text: t.cut, fault: `cut ${pair}` });
	return { repairs: problem ? [{ icon: 'check', text: t.healLink, fault: `heal ${pair}` }] : [], breaks };
}

/** Returns the menu items for port, disk, clock and registry faults, except for faults that are already active. */
export function moreRows(cluster: ClusterView, machine: string, t: BreakingTexts): MenuRows {
	const { ports, fullDisks, clocks, registry } = cluster.faults;
	const breaks: MenuRow[] = (['7946', '4789', '2377', '443'] as const)
		.filter((port) => !ports.some((blocked) => blocked.machine === machine && blocked.port === port))
		.map((port) => ({ icon: 'bolt', text: t.port[port], fault: `block ${machine} ${port}` }));
	if (!fullDisks.includes(machine)) breaks.push({ icon: 'bolt', text: t.disk, fault: `fill disk ${machine}` });
	if (!clocks.some((clock) => clock.machine === machine)) {
		breaks.push({ icon: 'bolt', text: t.clockBack, fault: `clock ${machine} -2h` });
		breaks.push({ icon: 'bolt', text: t.clockForward, fault: `clock ${machine} +100d` });
	}
	breaks.push({ icon: 'bolt', text: t.otherClock, value: { kind: 'clock', prefix: `clock ${machine}` } });
	if (registry !== 'slow') breaks.push({ icon: 'bolt', text: t.registrySlow, fault: 'registry slow' });
	breaks.push({ icon: 'bolt', text: t.registryOther, value: { kind: 'registry', prefix: 'registry slow' } });
	if (registry !== 'down') breaks.push({ icon: 'bolt', text: t.registryOff, fault: 'registry off' });
	return { repairs: [], breaks };
}
