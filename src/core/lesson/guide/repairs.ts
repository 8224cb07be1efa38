// Suggests the ordinary command that undoes some damage. The page only offers one that has worked on a copy.
import type { ClusterView } from '../../view/cluster.ts';
import { Conditions } from '../../view/diagnosis/conditions.ts';
import { rootOf, type Fact, type FactKind } from '../../view/diagnosis/problem.ts';
import { isRepair } from '../../view/text/faults.ts';
import { faultOf, type Action, type Step } from '../lesson-types.ts';
import { programsIn } from '../script/command-effects.ts';
import { isInSettings, type Damage } from './damage.ts';
import { showsAction, type TracedFacts } from './learner-actions.ts';

const fault = (text: string): Action => ({ type: 'fault', text });
const on = (node: string, text: string): Action => ({ type: 'command', node, text });

const REPAIRS: Partial<Record<FactKind, (fact: Fact, leader: string, view: ClusterView) => Action>> = {
	off: ({ name }) => fault(`power on ${name}`),
	frozen: ({ name }) => fault(`resume ${name}`),
	noDocker: ({ name }) => fault(`start ${name}`),
	diskFull: ({ name }) => fault(`empty disk ${name}`),
	split: () => fault('heal partition'),
	cut: ({ name, detail }) => fault(`heal ${name}-${detail!}`),
	offline: () => fault('internet on'),
	registryDown: () => fault('registry on'),
	blocked({ name, detail }, _, { faults }) {
		const blocked = faults.ports.find(({ machine, port }) => machine === name && parseInt(port) === Number(detail));
		return blocked ? fault(`unblock ${name} ${blocked.port}`) : on(name, `ufw allow ${detail!}`);
	},
	left: ({ name }, leader) => on(name, `docker swarm join --token {{worker-token}} {{node-address ${leader}}}:2377`),
	drained: ({ name }, leader) => on(leader, `docker node update --availability active ${name}`),
	paused: ({ name }, leader) => on(leader, `docker node update --availability active ${name}`),
	demoted: ({ name }, leader) => on(leader, `docker node promote ${name}`),
	promoted: ({ name }, leader) => on(leader, `docker node demote ${name}`),
	unlabelled: ({ name, detail }, leader) => on(leader, `docker node update --label-add ${detail!} ${name}`)
};

/** Returns a command or fault that may undo the damage, unless the step leaves such a command to the learner. */
export function repairFor(damage: Damage, step: Step, facts: TracedFacts): Action | undefined {
	const root = rootOf(damage);
	if (root.kind === 'noService' || root.kind === 'noStack') return creationOf(root.detail ?? root.name, facts);
	const leader = facts.cluster.leader()?.machine ?? '';
	const repair = REPAIRS[root.kind]?.(root, leader, facts.cluster) ?? rollbackOf(damage, leader, facts);
	if (!repair || (repair.type === 'command' && repair.node === '')) return undefined;
	const hidden = step.solutions
		.flatMap(({ actions }) => actions)
		.filter((action) => !step.blocks.some((block) => !block.turn && showsAction(block, action)));
	return hidden.some((action) => isAlike(repair, action, root.name)) ? undefined : repair;
}

/** Returns true if both are repairs of faults, or run the same program on the same object. */
function isAlike(repair: Action, action: Action, name: string): boolean {
	if (repair.type !== 'command' || action.type !== 'command') return isRepair(faultOf(action) ?? '');
	const [own] = programsIn(repair.text);
	return programsIn(action.text).some(
		(one) => one.name === own!.name && (action.node === name || one.args.includes(name))
	);
}

/** Returns the learner's own command that gave a removed service its last settings, if that can create it again. */
function creationOf(service: string, { events, cluster }: TracedFacts): Action | undefined {
	const conditions = Conditions.of(events);
	const change = conditions.specs.get(service)?.findLast(({ what }) => what !== 'removed');
	const input = change && conditions.inputOf(change.seq);
	const command = cluster.commands.find(({ seq }) => seq === input?.seq);
	const programs = programsIn(command?.line ?? '');
	const isCreation = ['docker service create', 'docker stack deploy'].includes(programs[0]?.name ?? '');
	return isCreation && programs.length === 1 ? on(command!.machine, command!.line) : undefined;
}

/** Returns the rollback of a service whose last update by hand did the damage. */
function rollbackOf(damage: Damage, leader: string, { events }: TracedFacts): Action | undefined {
	const { kind, name } = rootOf(damage);
	if (!isInSettings(damage) && !['scaledToZero', 'detached', 'unpublished'].includes(kind)) return undefined;
	const conditions = Conditions.of(events);
	const changes = conditions.specs.get(name) ?? [];
	const isLast = changes.length > 1 && conditions.inputOf(changes.at(-1)!.seq)?.seq === damage.input.seq;
	const isDeploy = programsIn(damage.input.text).some((one) => one.name === 'docker stack deploy');
	return isLast && !isDeploy ? on(leader, `docker service rollback ${name}`) : undefined;
}
