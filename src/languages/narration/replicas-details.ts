import type { ClusterTexts } from '../en/cluster.ts';
import { imageName, shortDigest } from '../../core/view/text/names.ts';
import { explainedTask, hidesReasons, timeLeft, type Occasion } from '../../core/view/replicas/explained-task.ts';
import type { ReplicasViewModel } from '../../core/view/replicas/replicas.ts';
import { byStack } from '../../core/view/stacks.ts';
import type { TextRow, TextTable } from './text-alternative.ts';
import type { VolumeMark } from '../../core/view/replicas/volumes.ts';

/** Maximum number of volumes to describe individually. Above this, the text only gives a count. */
const MAX_VOLUMES = 4;

/** Returns the sentences about stacks, health, volumes and traffic for the Replicas diagram's text alternative. */
export function applicationSentences(
	view: ReplicasViewModel,
	volumes: readonly VolumeMark[],
	occasion: Occasion,
	texts: ClusterTexts
): string[] {
	const stacks = byStack(view.services).filter(({ stack }) => stack !== '');
	const unhealthy = view.nodeRows.flatMap(({ tasks }) => tasks.filter(({ health }) => health === 'unhealthy'));
	return [
		...stacks.map(({ stack, services }) =>
			texts.replicas.stackSentence(
				stack,
				services.map(({ name }) => name)
			)
		),
		...(unhealthy.length > 0
			? [texts.replicas.unhealthySentence([...new Set(unhealthy.map(({ name }) => name))])]
			: []),
		...view.nodeRows
			.filter(({ containers }) => containers.length > 0)
			.map(({ mark, containers }) =>
				texts.replicas.containerSentence(
					mark.machine,
					containers.map(({ name }) => name)
				)
			),
		...(volumes.length > MAX_VOLUMES
			? [texts.volumes.many(volumes.length, volumes.filter(({ hasData }) => hasData).length)]
			: volumes.map(texts.volumes.label)),
		...imageSentences(view, occasion, texts),
		...view.visitors.map(texts.visitors.sentence)
	];
}

/** Lists what the scheduler found on each node, if the diagram shows that. */
export function verdictTables(view: ReplicasViewModel, occasion: Occasion, { replicas: t }: ClusterTexts): TextTable[] {
	const task = explainedTask(view, occasion);
	if (!task?.placement) return [];
	const { nodes, choice, seq } = task.placement;
	const rows = view.nodeRows.flatMap(({ key, mark }) => {
		const finding = nodes.find(({ nodeId }) => nodeId === mark.nodeId);
		if (!finding) return [];
		const result = finding.refusal ? 'refused' : choice?.nodeId === mark.nodeId ? 'chosen' : 'suitable';
		return { key, cells: [mark.machine, t.table.results[result], t.verdict(finding, choice, task.service)[0]!], seq };
	});
	return [{ caption: t.table.verdicts(task.name), head: t.table.verdictHead, rows }];
}

/** Lists the waits that the swarm is counting. */
export function countdownTables(
	view: ReplicasViewModel,
	occasion: Occasion,
	{ replicas: t }: ClusterTexts
): TextTable[] {
	const rowOf = (key: string, name: string, deadline: number | undefined, say: (ms: number) => string): TextRow[] => {
		const ms = timeLeft(deadline, occasion);
		return ms > 0 ? [{ key, cells: [name, say(ms)], seq: undefined }] : [];
	};
	const rows = [
		...view.nodeRows.flatMap(({ key, mark, downAt }) => rowOf(key, mark.machine, downAt, (ms) => t.downIn(ms)[0]!)),
		...view.nodeRows
			.flatMap(({ tasks }) => tasks.filter(({ state }) => state === 'ready'))
			.flatMap((task) => rowOf(task.id, task.name, task.startsAt, (ms) => t.line(task, task.startsAt - ms))),
		...view.services.flatMap(({ id, name, update }) => rowOf(id, name, update?.nextAt, (ms) => t.nextIn(ms)[0]!))
	];
	return rows.length > 0 ? [{ caption: t.table.countdowns, head: t.table.countdownHead, rows }] : [];
}

export function serviceTables({ services }: ReplicasViewModel, { replicas, comma }: ClusterTexts): TextTable[] {
	if (services.every((band) => band.stack === '' && replicas.policies(band).length === 0)) return [];
	const rows = byStack(services)
		.flatMap((group) => group.services)
		.map((band) => ({
			key: band.id,
			cells: [
				band.name,
				band.stack,
				replicas.run(band),
				band.image,
				replicas.ports(band),
				replicas.policies(band).join(comma)
			],
			seq: band.seq
		}));
	return [{ caption: replicas.table.services, head: replicas.table.serviceHead, rows }];
}

export function containerTables({ nodeRows }: ReplicasViewModel, { replicas }: ClusterTexts): TextTable[] {
	const rows = nodeRows
		.flatMap(({ containers }) => containers)
		.map(({ id, name, node, image, seq }) => ({ key: id, cells: [name, node, image], seq }));
	return rows.length > 0 ? [{ caption: replicas.table.containers, head: replicas.table.containerHead, rows }] : [];
}

function imageSentences({ images }: ReplicasViewModel, occasion: Occasion, { images: t }: ClusterTexts): string[] {
	if (!images) return [];
	return [
		...images.registries.flatMap(({ name, behind, users = [] }) => [
			...behind.map(t.behind),
			...users.map(({ service, hasLogin }) => t.userSentence(service, name, hasLogin))
		]),
		...(hidesReasons(occasion) ? [] : images.pinned).map(t.pinnedSentence),
		...[...images.logins.values()].flat().map(t.loginSentence)
	];
}

export function imageTables({ images }: ReplicasViewModel, { images: t, comma }: ClusterTexts): TextTable[] {
	if (!images) return [];
	const registries = images.registries.map((one) => [`${t.registry}${comma}${t.where(one)}`, one.images] as const);
	const rows = [...registries, ...images.machines].flatMap(([where, names], place) =>
		names.map((image, i) => ({
			key: `${place} ${i}`,
			cells: [imageName(image), where, shortDigest(image) || t.notPushed],
			seq: undefined
		}))
	);
	return rows.length > 0 ? [{ caption: t.title, head: t.head, rows }] : [];
}

export function volumeTables(volumes: readonly VolumeMark[], { volumes: t }: ClusterTexts): TextTable[] {
	const rows = volumes.map((volume) => ({
		key: `${volume.machine} ${volume.name}`,
		cells: [
			volume.kind === 'anonymous' ? volume.name.slice(0, 12) : volume.name,
			volume.machine,
			t.kind[volume.kind],
			t.content(volume.content),
			t.use(volume)
		],
		seq: volume.seq
	}));
	return rows.length > 0 ? [{ ...t.table, rows }] : [];
}

/** Builds a table of request results for each site, with one row per time interval, newest first. */
export function visitorTables({ visitors }: ReplicasViewModel, { visitors: t, clock }: ClusterTexts): TextTable[] {
	return visitors.map(({ site, stretches }) => ({
		caption: t.table.caption(site),
		head: t.table.head,
		rows: [...stretches].reverse().map(({ from, to, served, failed, failure }) => ({
			key: String(from),
			cells: [
				`${clock(from, false)}–${clock(to, false)}`,
				String(served),
				String(failed),
				failure ? t.reason(failure.failure) : ''
			],
			seq: failure?.seq
		}))
	}));
}
