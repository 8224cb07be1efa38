import type { Language } from '../../core/locale/languages.ts';
import {
	OUTSIDE,
	shareNetwork,
	type AppBox,
	type AppLink,
	type AppViewModel,
	type AppResource
} from '../../core/view/app/app.ts';
import { settingText } from '../../core/view/diagnosis/settings.ts';
import type { TextAlternative, TextTable } from './text-alternative.ts';
import { CLUSTER_TEXTS } from './cluster-texts.ts';

/** A sentence in the App diagram's text alternative. */
export interface AppNote {
	text: string;
	/** True if the sentence is also shown below the diagram, because the diagram can't show this information. */
	isCaption: boolean;
}

const MAX_NOTES = 6;

/** Builds the text alternative of the App diagram. */
export function appText(view: AppViewModel, language: Language): TextAlternative {
	const { app: texts, comma } = CLUSTER_TEXTS[language];
	const tables: TextTable[] = [
		{
			...texts.services,
			rows: view.boxes
				.filter(({ kind }) => kind === 'service')
				.map((box) => ({ key: box.id, cells: boxCells(box, language), seq: box.seq }))
		},
		{
			...texts.links,
			rows: view.links.map((link) => ({
				key: link.key,
				cells: [
					boxName(view, link.from, language),
					boxName(view, link.to, language),
					link.names.join(comma),
					texts.basis[link.basis],
					String(link.passed + link.failed),
					failureOf(link, view, language)
				],
				seq: link.failure?.seq
			}))
		}
	];
	return {
		sentence: appSentence(view, appNotes(view, language), language),
		tables: tables.filter(({ rows }) => rows.length > 0)
	};
}

/** Returns the networks, secrets and configs that no service uses. */
export const unusedIn = ({
	idleNetworks = [],
	unused
}: AppViewModel): { kind: 'network' | AppResource['kind']; name: string }[] => [
	...idleNetworks.map((name) => ({ kind: 'network' as const, name })),
	...unused
];

export function appSentence(view: AppViewModel, notes: readonly AppNote[], language: Language): string {
	const { app, networks, stop, space } = CLUSTER_TEXTS[language];
	const services = view.boxes.filter(({ kind }) => kind === 'service').length;
	const total = view.inSwarm ? app.total(services, view.stacks.length) : `${networks.noSwarm.title}${stop}`;
	return [total, ...notes.slice(0, MAX_NOTES).map(({ text }) => text)].join(space);
}

/** Returns the cells of a box's row in the services table. */
export function boxCells(box: AppBox, language: Language): string[] {
	const { app, volumes, comma } = CLUSTER_TEXTS[language];
	const describe = ({ kind, name, machines, volume }: AppResource): string => {
		const called = `${app.kinds[kind]} ${volume?.kind === 'anonymous' ? volumes.anonymous : name}`;
		return volume ? `${called} (${app.stored(machines, volumes.facts(volume))})` : called;
	};
	const ports = box.ports.map((port) => {
		const some = box.partlyBlocked.find((one) => one.port === port);
		if (some) return app.partlyBlocked(port, some.machines);
		return box.blockedPorts.includes(port) ? `${port} (${app.blocked})` : port;
	});
	const lists = [ports, box.networks, box.belongings.map(describe)].map((all) => all.join(comma));
	const name = [box.name, ...box.settings.map(settingText), ...(box.findings ?? []).map(({ text }) => text)].join(
		comma
	);
	return [name, box.image, box.kind === 'container' ? '' : `${box.running}/${box.wanted}`, ...lists];
}

export function boxName({ boxes, hasVisitors }: AppViewModel, key: string, language: Language): string {
	const { app } = CLUSTER_TEXTS[language];
	const box = boxes.find((one) => one.key === key);
	return box?.kind === 'outside' ? app.outside(hasVisitors) : (box?.name ?? app.nobody);
}

/** Describes a link's failure, or returns '' if no request has failed on it. */
function failureOf({ failure, failed, isFailing, from, to }: AppLink, view: AppViewModel, language: Language): string {
	if (!failure) return '';
	const { app, space } = CLUSTER_TEXTS[language];
	const receiver = to === '' ? failure.name : boxName(view, to, language);
	if (!isFailing) return app.earlier(failure, failed, receiver);
	const why = [app.reason(failure), failure.network].filter(Boolean).join(space);
	return app.failure(app.link(boxName(view, from, language), receiver), why, app.failed(failure));
}

/**
 * Returns notes about the application, most important first.
 * @param hidesReasons true while the learner is still to work out why requests fail
 */
export function appNotes(view: AppViewModel, language: Language, hidesReasons = false): AppNote[] {
	const texts = CLUSTER_TEXTS[language].app;
	const services = view.boxes.filter(({ kind }) => kind === 'service');
	const serviceOf = (key: string): AppBox | undefined => services.find((box) => box.key === key);
	// List failures between services first, because a failure of outside requests is often only their symptom.
	const failing = view.links
		.filter(({ isFailing }) => isFailing)
		.sort((a, b) => Number(a.from === OUTSIDE) - Number(b.from === OUTSIDE));
	const failures = [
		...failing.map((link) => failureOf(link, view, language)),
		...services.filter(({ error }) => error !== '').map(texts.short)
	];
	const apart = view.links.flatMap(({ from, to, basis, passed, isFailing }) => {
		const [a, b] = [serviceOf(from), serviceOf(to)];
		return a && b && basis !== 'requests' && passed === 0 && !isFailing && !shareNetwork(a, b) ? texts.apart(a, b) : [];
	});
	const earlier = view.links
		.filter(({ failure, isFailing }) => failure && !isFailing)
		.sort((a, b) => b.failed - a.failed)
		.slice(0, failures.length > 0 ? 0 : 1)
		.map((link) => failureOf(link, view, language));
	const isGuess = ({ basis, passed, failed }: AppLink): boolean =>
		(basis === 'label' || basis === 'variable') && passed + failed === 0;
	const causes = [
		...view.links.flatMap(({ from, to, isFailing, failure }) => {
			const ends = [from, to].flatMap((key) => serviceOf(key) ?? []);
			return isFailing && failure?.why === 'refused login' ? secretsOf(ends, language) : [];
		}),
		...ambiguous(view, language)
	];
	// A card shows its service's new settings, so an unfinished update is a cause that the drawing can't show.
	const unfinished = failing.flatMap(({ to }) => {
		const box = hidesReasons ? undefined : serviceOf(to);
		return box && ['updating', 'paused'].includes(box.updateState) ? texts.update[box.updateState]!(box.name) : [];
	});
	const isUnlinked = ({ key }: AppBox): boolean => !view.links.some(({ from, to }) => from === key || to === key);
	const others = [
		...apart,
		...services.flatMap(({ name, updateState }) => texts.update[updateState]?.(name) ?? []),
		...(unusedIn(view).length > 0
			? [texts.unused(unusedIn(view).map(({ kind, name }) => `${texts.kinds[kind]} ${name}`))]
			: []),
		...earlier,
		...(view.links.some(isGuess) ? [texts.dotted] : []),
		...(view.stacks.length <= 1 && failures.length === 0 && services.some(isUnlinked)
			? networkSentences(services, language)
			: [])
	];
	return [...new Set([...failures.slice(0, 1), ...causes.slice(0, 1), ...failures, ...causes, ...others])].map(
		(text) => ({
			text,
			isCaption:
				unfinished.includes(text) || (failures.length === 0 && others.includes(text) && !earlier.includes(text))
		})
	);
}

function secretsOf(boxes: readonly AppBox[], language: Language): string[] {
	const { app, space } = CLUSTER_TEXTS[language];
	const sentences = boxes.flatMap(({ name, belongings }) => {
		const secrets = belongings.flatMap((one) => (one.kind === 'secret' ? one.name : []));
		return secrets.length > 0 ? app.hasSecrets(name, secrets) : [];
	});
	return sentences.length > 0 ? [sentences.join(space)] : [];
}

/** Describes the names that have resolved to more than one service. */
function ambiguous(view: AppViewModel, language: Language): string[] {
	const asked = view.links.flatMap(({ from, to, names, passed, failed }) =>
		to !== '' && passed + failed > 0 ? names.map((name) => ({ from, to, name })) : []
	);
	const called = (key: string): string => boxName(view, key, language);
	return [...Map.groupBy(asked, ({ from, name }) => `${from} ${name}`).values()]
		.filter((same) => same.length > 1)
		.map((same) =>
			CLUSTER_TEXTS[language].app.ambiguous(
				called(same[0]!.from),
				same[0]!.name,
				same.map(({ to }) => called(to))
			)
		);
}

/** Describes which services share a network, and can therefore reach each other by name. */
function networkSentences(services: readonly AppBox[], language: Language): string[] {
	const texts = CLUSTER_TEXTS[language].app;
	const on = services.flatMap(({ name, networks }) => networks.map((network) => ({ name, network })));
	const shared = [...Map.groupBy(on, ({ network }) => network)].filter(
		([network, all]) => all.length > 1 && network !== 'host' && network !== 'bridge'
	);
	const alone = services.filter(({ networks }) => networks.length === 0).map(({ name }) => name);
	return [
		...shared.map(([network, all]) =>
			texts.together(
				all.map(({ name }) => name),
				network
			)
		),
		...(alone.length > 0 && services.length > 1 ? [texts.alone(alone)] : [])
	];
}
