import type { DrillLimits } from '../limits.ts';
import type { Cause, Condition, MessageParams, AssumptionKind, Outcome, Report, Test, Visits } from '../report.ts';
import { hintFindings } from './hint-findings.ts';
import { proof } from './proof.ts';
import { routeFindings } from './route-findings.ts';
import { valueFindings } from './value-findings.ts';
import { IGNORED_KEY_ADVICE, RESTART_ADVICE } from './ignored-keys.ts';

const CLOSE_PORT =
	"Services on the same network don't need that entry in `ports`. Remove it, or if clients outside the swarm need it, only let them in with your provider's firewall or `DOCKER-USER`.";
const ALWAYS_RESTART =
	"If it's meant to keep running, set `deploy.restart_policy.condition` to `any`, without `max_attempts`. If it's meant to end, add `x-swarmlab: {job: true}`.";

/** Formats a finding as a headline, a description and advice. */
type FindingText = (facts: MessageParams) => readonly [headline: string, happened: string, advice: string];

const plural = (count: number, what: string): string => `${count} ${what}${count === 1 ? '' : 's'}`;
const quoted = (lead: string, detail: string): string => (detail === '' ? '' : `${lead}: “${detail}”`);
const notUp = ({ service, count, total }: MessageParams): string =>
	count === 0 ? `\`${service}\` never started.` : `Only ${count} of the ${total} tasks of \`${service}\` started.`;
const dropped = ({ count, total }: MessageParams): string => `${count} of ${total} requests failed.`;
const likewise = (count: number): string => (count === 0 ? '' : ` The same goes for ${plural(count, 'other path')}.`);
const LEFT = 'The data was left behind.';
const STAYED = 'The broken release stayed.';

const findings: Record<Cause, FindingText> = {
	...hintFindings,
	...routeFindings,
	...valueFindings,
	invalid: ({ detail }) =>
		detail === ''
			? ['This file has no services.', '', 'List them under `services`.']
			: [
					'Docker refuses this file.',
					quoted('It says', detail),
					detail.endsWith('no image specified')
						? 'Each service needs an `image`. If this file extends another one, drill them together.'
						: ''
				],
	refused: ({ detail }) => ['The swarm refused the stack.', quoted('Docker says', detail), ''],
	noNode: (facts) => [
		notUp(facts),
		facts.detail === '' ? 'No node meets its constraints.' : quoted('The scheduler says', facts.detail),
		'Loosen its placement rules, or add nodes that meet them.'
	],
	noRoom: (facts) => [
		notUp(facts),
		'No node has enough unreserved memory or CPU left.',
		'Reserve less, or drill on a copy of your own swarm if its nodes are larger.'
	],
	portTaken: (facts) => [
		notUp(facts),
		'Its port is already taken on every node that it could use.',
		'With `mode: host`, only one task fits on each node. Run fewer replicas, or use the routing mesh.'
	],
	noImage: (facts) => [
		notUp(facts),
		`No registry has \`${facts.name}\`.`,
		"Check the name and the tag. If it's your own image, push it to a registry and use that name."
	],
	localImage: ({ service, name }) => [
		`\`${service}\` can only start on nodes that already have its image.`,
		`No registry has \`${name}\`, so the drill took it for one that you build yourself.`,
		'Push it to a registry and use that name, or load it on every node.'
	],
	notPushed: ({ service, name }) => [
		`\`${service}\` can only start on nodes that already have its image.`,
		`You build \`${name}\` yourself, and its name has no registry or account, so other nodes can't pull your image.`,
		'Push it to a registry and use that name, or load it on every node.'
	],
	noCapability: (facts) => [
		`\`${facts.service}\` can't start properly.`,
		`Its image needs capabilities that \`cap_drop\` takes away. ${quoted('Its log says', facts.detail)}`.trim(),
		`Add \`cap_add: [${facts.name}]\`, or use an image that doesn't start as root.`
	],
	refusedSysctl: ({ service, name, detail }) => [
		`\`${service}\` can't start with the sysctl \`${name}\`.`,
		`${quoted('Every task fails with', detail)}. The drill left it out to test the rest.`,
		name === 'kernel.hostname'
			? 'Use the `hostname` key instead.'
			: 'Remove it, and set it on every node that can run the service, in a file under `/etc/sysctl.d`.'
	],
	rejected: (facts) => [notUp(facts), quoted('Its node says', facts.detail), ''],
	unhealthy: (facts) => [
		notUp(facts),
		`Its health check keeps failing. ${quoted('The check prints', facts.detail)}`.trim(),
		'Make sure that the image has the command, that the port is right, and that `start_period` covers the start.'
	],
	outOfMemory: (facts) => [notUp(facts), 'It runs out of memory and is killed.', 'Raise its memory limit.'],
	exits: ({ service, count, detail }) => [
		`\`${service}\` never started.`,
		`It keeps exiting with code ${count}. ${quoted('Its log says', detail)}`.trim(),
		'Check its settings and its command.'
	],
	providerOfV2: (facts) => [
		notUp(facts),
		'Traefik 3 refuses `swarmMode`, which is a setting of Traefik 2.',
		'Remove it, and use `providers.swarm` instead of `providers.docker`.'
	],
	providerOfV3: (facts) => [
		notUp(facts),
		'Traefik 2 refuses `providers.swarm`, which is a setting of Traefik 3.',
		'Upgrade it, or use `providers.docker` with `swarmMode` instead.'
	],
	ends: ({ service }) => [
		`\`${service}\` doesn't stay up.`,
		'Its program ends right away, and Swarm keeps starting it again.',
		'Give it a command that keeps running, or use `mode: replicated-job` if it should only run once.'
	],
	checkNeverRuns: ({ service }) => [
		`\`${service}\` never becomes ready.`,
		"Docker ignores a health check whose list doesn't begin with `CMD` or `CMD-SHELL`, but Swarm still waits for its result.",
		'Put `CMD` at the start of the list, or write `test` as one string.'
	],
	stillStarting: ({ service }) => [
		`\`${service}\` wasn't ready after 15 minutes.`,
		"It hasn't failed either, so the drill left it out.",
		'Check the times in its health check.'
	],
	wrongPort: ({ service, name, detail }) => [
		`Visitors can't reach \`${service}\`.`,
		`Requests to ${name} failed: ${detail}.`,
		'Publish the port that the program listens on.'
	],
	wrongPortLabel: ({ service, detail }) => [
		`Visitors can't reach \`${service}\`.`,
		`Requests failed: ${detail}.`,
		'Set its `loadbalancer.server.port` label to the port that the program listens on.'
	],
	badAnswer: ({ service, name, detail }) => [
		`\`${service}\` is running, but visitors get no page.`,
		`Requests to ${name} failed: ${detail}.`,
		"Check how it reaches other services. If it needs something outside this stack, the drill can't test it with visitors."
	],
	volumeStays: ({ service, node, name, detail, count }) => [
		LEFT,
		`\`${service}\` started on ${node} without what it had in the volume \`${name}\` on ${detail}.${likewise(count)}`,
		'Pin it to the node that has the data today (`docker service ps` shows which), with a constraint on `node.hostname` or a label. If it has to survive the loss of that node, move the data to shared storage instead.'
	],
	folderStays: ({ service, node, name, detail, count }) => [
		LEFT,
		`\`${service}\` started on ${node} without what it had in \`${name}\` on ${detail}.${likewise(count)}`,
		'Pin it to the node that has the data today. If all nodes share that folder, accept this finding under `x-swarmlab`.'
	],
	noVolume: ({ service, name, detail, count }) =>
		detail !== ''
			? [
					LEFT,
					`The new task of \`${service}\` started without the database file \`${detail}\`, which \`${name}\` puts outside any volume.${likewise(count)}`,
					"Before the next update, back the file up from the running container. Put it into a named volume, change the path to match, and pin the service to that node. If it isn't data, list the paths that are in `x-swarmlab.data`."
				]
			: [
					LEFT,
					`The new task of \`${service}\` started without what the old one had in \`${name}\`, because no named volume is mounted there.${likewise(count)}`,
					"To keep the data, copy it into a named volume, mount that there, and pin the service to that node. If you don't need it, say `x-swarmlab: {data: []}`."
				],
	separateCopies: ({ service, name, count }) => [
		`\`${service}\` has ${count} separate copies of its data.`,
		`Its tasks answer to one name, but they don't see each other's \`${name}\`.`,
		"Run one task, pinned to the node whose copy you want to keep. Plain files can go on shared storage instead, but a database's can't be shared. If that isn't data, list the paths that are in `x-swarmlab.data`."
	],
	ownCopies: ({ service, name, count }) => [
		`\`${service}\` has ${count} separate copies of its data.`,
		`Its tasks don't see each other's \`${name}\`. They seem to form a cluster, which the drill can't test.`,
		'If they do replicate their data, accept this finding under `x-swarmlab`.'
	],
	sameFiles: ({ service, name, detail }) => [
		"Two servers are using one database's files.",
		`${service === detail ? `Several tasks of \`${service}\`` : `\`${detail}\` and \`${service}\``} got the same \`${name}\`. Either one locks the other out, or they corrupt the data.`,
		"Run only one task on those files. A second server needs its own volume and the database's own replication."
	],
	overlaps: ({ service, name }) => [
		"Two servers were using one database's files.",
		`The new task of \`${service}\` started while the old one still had \`${name}\` open, which can corrupt the data.`,
		'Set `update_config.order` to `stop-first`.'
	],
	localPath: ({ service, name, count, total }) => [
		`\`${name}\` may only exist on the machine that you deploy from.`,
		`\`${service}\` can run on ${total} nodes, and a node without that path rejects its task.${likewise(count)}`,
		'Use `configs` for settings, and put code into the image. Otherwise, pin the service to a node that has the path.'
	],
	onWorker: ({ service, node }) => [
		`\`${service}\` only works on a manager.`,
		`It reads the swarm's state through the Docker socket, but it can be placed on a worker such as ${node}, which refuses those requests.`,
		'Give it the constraint `node.role == manager`.'
	],
	updateWaits: ({ service, detail }) => [
		`The update of \`${service}\` got stuck.`,
		quoted('The new task has nowhere to run', detail),
		'`start-first` needs room for one more task. Leave that room, or use `stop-first`.'
	],
	updateFails: ({ service, detail }) => [
		`The update of \`${service}\` didn't finish.`,
		`A new task failed, although nothing was wrong with the release. ${quoted('Swarm says', detail)}`.trim(),
		"If two tasks can't use the same data at once, use `order: stop-first`. Otherwise, give the health check more time."
	],
	updateSlow: ({ service, seconds }) => [
		`The update of \`${service}\` takes very long.`,
		`It was still going after ${seconds / 60} minutes.`,
		'Shorten `delay`, or raise `parallelism`.'
	],
	stopsFirst: (facts) => [
		dropped(facts),
		`The update stopped the only task of \`${facts.service}\` before the new one was running.`,
		'Set `update_config.order` to `start-first`, and make sure that it has a health check.'
	],
	allAtOnce: (facts) => [
		dropped(facts),
		`The update left \`${facts.service}\` without a running task for ${facts.seconds} s.`,
		'Update fewer tasks at a time, or set `update_config.order` to `start-first`.'
	],
	notReady: (facts) => [
		dropped(facts),
		`New tasks of \`${facts.service}\` got requests before they were ready.`,
		'Add a health check, unless the image has its own.'
	],
	readyTooSoon: (facts) => [
		dropped(facts),
		`New tasks of \`${facts.service}\` passed their health check before they were listening.`,
		'Make the check send a real request.'
	],
	proxyLags: (facts) => [
		dropped(facts),
		`Traefik kept sending requests to tasks of \`${facts.service}\` that had stopped.`,
		`Add the label \`${facts.name}\`, so that Swarm picks the task. That needs a virtual IP, and it ends sticky sessions.`
	],
	dropsOthers: (facts) => [
		dropped(facts),
		`While \`${facts.service}\` was being updated, ${facts.detail}.`,
		'Add a health check and `order: start-first`, and check that other services reach it by its service name.'
	],
	needsDowntime: (facts) => [
		dropped(facts),
		`\`${facts.service}\` has to stop before its new task can take over its data, its work or its port.`,
		'Update it at a quiet time. If two of its tasks can safely run at once, say `x-swarmlab: {alone: false}`.'
	],
	noRollback: ({ service, count }) => [
		STAYED,
		`Swarm noticed that it failed, but didn't roll \`${service}\` back. ${count === 0 ? 'No good task was left.' : `${plural(count, 'old task')} kept running.`}`,
		'Set `update_config.failure_action` to `rollback`.'
	],
	unnoticed: ({ service, total }) => [
		STAYED,
		total > 0
			? `It took the place of every good task of \`${service}\`, and nothing brought them back.`
			: `It didn't work, but Swarm took the update of \`${service}\` for a success.`,
		'Add a health check, and set `update_config.failure_action` to `rollback`.'
	],
	passesCheck: ({ service }) => [
		STAYED,
		`It never answered, but it passed the health check of \`${service}\`.`,
		'Make the check send a real request.'
	],
	manualRollback: ({ service }) => [
		STAYED,
		`Swarm didn't roll \`${service}\` back.`,
		'That can be the safer choice, since a new version may have converted its data. Make a backup before you update it, and watch the update.'
	],
	rollbackFails: ({ service }) => [
		STAYED,
		`Swarm began to roll \`${service}\` back, but couldn't finish.`,
		'Check that `rollback_config` leaves room for the old version to start.'
	],
	oneReplica: ({ service, node, seconds }) => [
		`\`${service}\` was down for ${seconds} s.`,
		`Its only task was on ${node}, and Swarm had to start another one.`,
		'Run at least two replicas, if they can work side by side.'
	],
	oneNode: ({ service, node, seconds }) => [
		`\`${service}\` was down for ${seconds} s.`,
		`All its tasks were on ${node}.`,
		'Spread them over several nodes.'
	],
	staysWithData: ({ service, node }) => [
		`\`${service}\` is down for as long as ${node} is off.`,
		"It waits for the node with its data, and that's what keeps the data safe.",
		'Keep backups. To survive the loss of that node, you need shared storage or replication.'
	],
	nowhereElse: ({ service, node }) => [
		`\`${service}\` is down for as long as ${node} is off.`,
		'No other node can take it.',
		'Unless it needs that very machine, let its constraints allow another node.'
	],
	openEverywhere: ({ service, name }) => [
		`\`${service}\` has a database port that's open on every node.`,
		`It publishes its port ${name}. Swarm can't limit that to \`127.0.0.1\`, and ufw's usual rules don't block it.`,
		CLOSE_PORT
	],
	openOnNode: ({ service, name }) => [
		`\`${service}\` has a database port that's open on its node.`,
		`It publishes its port ${name} on all of that node's addresses, and ufw's usual rules don't block it.`,
		CLOSE_PORT
	],
	onlyOnFailure: ({ service }) => [
		`\`${service}\` won't come back if it exits with 0.`,
		'With `on-failure`, Swarm takes that for a finished job. Many servers exit with 0 after `docker stop`.',
		ALWAYS_RESTART
	],
	neverRestarts: ({ service }) => [
		`\`${service}\` won't come back if it exits.`,
		"With `condition: none`, Swarm doesn't replace a task that has ended.",
		ALWAYS_RESTART
	],
	restartsRunOut: ({ service }) => [
		`\`${service}\` won't come back once it has used up its restarts.`,
		'Without a `window`, even failures that are weeks apart count towards `max_attempts`.',
		'Remove `max_attempts`, and use `delay` to slow down restarts.'
	],
	notReplaced: ({ service, node }) => [
		`\`${service}\` didn't come back.`,
		`Without ${node}, no other task of it stayed up.`,
		'Check that its `restart_policy` lets Swarm replace it.'
	],
	needsOther: ({ service, node, name }) => [
		`\`${service}\` failed on other nodes, too.`,
		`\`${name}\` was only running on ${node}, and \`${service}\` probably can't do without it.`,
		'If its health check depends on another service, let it test only this one.'
	],
	noLeader: ({ service, node }) => [
		service === '' ? 'No manager took over.' : `\`${service}\` didn't come back.`,
		`Without ${node}, the swarm has no leader, so it can't replace tasks or deploy anything.`,
		'A swarm needs three managers to survive the loss of one.'
	],
	missing: ({ name, detail }) => [
		`Your swarm has no ${detail} \`${name}\`.`,
		'The drill created it.',
		'Create it before you deploy.'
	],
	ignored: ({ name }) => [`Swarm ignores \`${name}\`.`, '', IGNORED_KEY_ADVICE[name] ?? ''],
	restartUsed: () => ['Swarm only follows part of `restart`.', '', RESTART_ADVICE]
};

/** Explanations of unmet conditions, which are appended to a finding's advice. */
const conditions: Record<Condition, string> = {
	overlap:
		"That's only safe if an old and a new task can run at once, which often isn't so for programs that migrate a database or schedule work. If they can, allow the patch with `x-swarmlab: {alone: false}`. If not, say `alone: true`.",
	rollback:
		'A rollback is only safe if the old release still works after the new one has migrated its data, so check its upgrade guide. If it does, allow the patch with `x-swarmlab: {rollback: true}`. If not, say `rollback: false`.',
	server:
		"Don't do this to a one-off task, or Swarm will run it again. If it's meant to keep running, say `x-swarmlab: {job: false}`.",
	check:
		'A patch needs a health check first: write one, or say `x-swarmlab: {healthcheck: true}` if the image has its own.',
	data: "There's no patch, because a second task would either share its data files or start without them on another node. If those aren't data, list the paths that are in `x-swarmlab.data`.",
	room: "On the smallest swarm that fits this file, its host ports, reservations or `max_replicas_per_node` would leave no room for the new task. So there's no patch: only make this change if your nodes have that room.",
	version: 'Before you add a hint to a service, raise `version` to `"3.7"`.',
	byHand:
		"You'll have to make this change yourself, because the drill can't do it without touching a variable or other parts of the file."
};

const assumptions: Record<AssumptionKind, (facts: MessageParams) => string> = {
	variable: ({ name, detail }) => `\`${name}\` isn't set, so the drill used \`${detail}\`. You can set it in \`.env\`.`,
	dotEnv: ({ name, detail }) =>
		`You export the values from \`${detail}\` before you deploy (${name}). \`docker stack deploy\` doesn't read that file.`,
	envFile: ({ name }) =>
		`The drill doesn't have \`${name}\`. It assumed that the file has the settings that are required.`,
	content: ({ name }) => `The drill doesn't have \`${name}\`, so it made up the content.`,
	path: ({ name }) =>
		`\`${name}\` exists on every node, and each node has its own. Swarm neither creates nor copies it.`,
	network: ({ name }) => `The external network \`${name}\` exists. The drill created it.`,
	secret: ({ name }) => `The external secret \`${name}\` exists. The drill created it with a made-up value.`,
	config: ({ name }) => `The external config \`${name}\` exists. The drill created an empty one.`,
	label: ({ name, node }) => `The label \`${name}\` is on ${node}. The drill added it.`,
	host: ({ name, node }) => `${node} stands for your node \`${name}\`.`,
	constraint: ({ name }) => `All nodes meet \`${name}\`.`,
	swarm: ({ count, total }) =>
		`Your swarm is like the drill's, which has ${plural(count, 'manager')} and ${plural(total - count, 'worker')}. To test yours, use \`--cluster\` or \`--from\`.`,
	onManager: ({ service }) => `The drill kept \`${service}\` on a manager, so that it could test the rest.`,
	shared: ({ name, node }) =>
		`\`${name}\` is shared storage that never fails. The drill used NFS on the extra machine ${node}.`,
	logging: ({ service, name }) => `The log driver \`${name}\` works. The drill ran \`${service}\` without it.`,
	unknownImage: ({ service, name, count, seconds, total }) =>
		`Swarmlab doesn't know \`${name}\`, so \`${service}\` ran a stand-in. It listens on port ${count} after ${seconds} s, ${total > 0 ? 'answers its' : 'has no built-in'} health check, and needs no other service. You can correct that with \`starts\`, \`healthcheck\` or \`job\` under \`x-swarmlab\`.`,
	unknownJob: ({ service, name }) =>
		`\`${service}\` is a one-off task, so a stand-in for \`${name}\` succeeded after a few seconds. If it should keep running, say \`x-swarmlab: {job: false}\`.`,
	built: ({ name }) => `You've built and pushed \`${name}\`, and every node can pull it.`,
	cannotRun: ({ service, name, count, seconds }) =>
		`\`${name}\` needs files, settings or tools that the drill doesn't have, so \`${service}\` ran a stand-in. It listens on port ${count} after ${seconds} s.`,
	proxy: ({ service, count }) =>
		`A proxy brings visitors to \`${service}\`. The drill sent them through the routing mesh instead, on port ${count}.`,
	noPage: ({ service, name, count }) =>
		`It's fine that ${name} answers with status ${count}. The drill sent no visitors to \`${service}\`.`,
	noVisitors: ({ name }) => `No visitors reach ${name}, so the drill only watched the tasks there.`
};

const withPorts = (all: readonly MessageParams[]): string =>
	all.map(({ service, count }) => `\`${service}\` (port ${count})`).join(', ');

/** Texts for several assumptions of one kind. The second argument has the values that they share. */
const mergedAssumptions: Partial<
	Record<AssumptionKind, (all: readonly MessageParams[], shared: MessageParams) => string>
> = {
	variable: (all) =>
		`The drill made up these variables: ${all.map(({ name, detail }) => `\`${name}=${detail}\``).join(', ')}. You can set them in \`.env\`.`,
	label: (all) => `The drill added these labels: ${all.map(({ name, node }) => `\`${name}\` on ${node}`).join(', ')}.`,
	unknownImage: (all, { seconds, total }) =>
		`These services ran stand-ins, because Swarmlab doesn't know their images: ${withPorts(all)}. Each listens after ${seconds} s, ${total > 0 ? 'answers its' : 'has no built-in'} health check, and needs no other service. You can correct that with \`starts\`, \`healthcheck\` or \`job\` under \`x-swarmlab\`.`,
	cannotRun: (all, { seconds }) =>
		`These services ran stand-ins, because they need files, settings or tools that the drill doesn't have: ${withPorts(all)}. Each listens after ${seconds} s.`
};

const outcomes: Record<Outcome['how'], (facts: MessageParams) => string> = {
	started: ({ count, seconds }) =>
		count === 0
			? 'Nothing failed, and nothing is meant to keep running.'
			: `${count === 1 ? 'The task was' : `${count === 2 ? 'Both' : `All ${count}`} tasks were`} running after ${seconds} s.`,
	updated: ({ seconds }) => `The new tasks were running after ${seconds} s.`,
	gap: ({ seconds }) => `It had no running task for ${seconds} s.`,
	rolledBack: ({ seconds }) => `Swarm had rolled it back after ${seconds} s.`,
	keptRunning: ({ node }) => `Its other tasks kept running without ${node}.`,
	cameBack: ({ seconds }) => `It was running on another node after ${seconds} s.`,
	tookOver: ({ node, seconds }) => `${node} took over after ${seconds} s.`
};

const tests: Record<Test['type'], (service: string) => string> = {
	deploy: () => 'Deployed the stack',
	update: (service) => `Updated \`${service}\``,
	release: (service) => `Rolled out a broken \`${service}\``,
	power: (service) => `Cut the power to a node with \`${service}\``,
	leader: () => 'Stopped the leader'
};

/** English texts of the fire drill's report, for the page and terminals. Names and YAML keys are in backticks. */
export const ENGLISH = {
	findings,
	conditions,
	assumptions,
	mergedAssumptions,
	outcomes,
	tests,
	proof,
	sentences: (all: readonly string[]): string => all.filter((one) => one !== '').join(' '),
	visits: ({ served, failed }: Visits): string =>
		failed === 0 ? "Visitors didn't notice." : `${failed} of ${served + failed} requests failed in the meantime.`,
	marks: { passed: 'Passed', warning: 'Warning', error: 'Error' },
	verdict: (passed: number, total: number): string =>
		passed === total && total > 1
			? `Your stack got through all ${total} tests`
			: `Your stack got through ${passed} of ${plural(total, 'test')}`,
	startHere: { error: 'Fix this first:', warning: 'Check this first:' },
	refused: "This file can't be deployed",
	assumed: 'What the drill assumed',
	swarm: ({ managers, workers, cpus, memory, era }: Report['swarm']): string =>
		`The swarm has ${plural(managers, 'manager')} and ${plural(workers, 'worker')} with Docker ${era}. A node has up to ${plural(cpus, 'CPU')} and ${memory} GiB of memory.`,
	cannot: {
		characters: ({ characters }: DrillLimits): string =>
			`The drill takes stack files of up to ${characters.toLocaleString('en')} characters.`,
		services: ({ services }: DrillLimits): string => `The drill takes stacks with up to ${services} services.`,
		replicas: ({ replicas }: DrillLimits): string => `The drill takes stacks with up to ${replicas} replicas in all.`,
		swarm: (_: DrillLimits): string =>
			'The drill needs a swarm that has a leader, and a version of Docker that knows stacks.'
	}
};

export type DrillReportTexts = typeof ENGLISH;
