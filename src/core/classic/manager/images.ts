import { headerOf } from '../../api/tcp/message.ts';
import type { ApiResponse } from '../../api/wire/http.ts';
import type { ImageDeleteItem, ImageSummary } from '../../api/wire/image.ts';
import type { Process } from '../../sim/process.ts';
import { SwarmError } from '../error.ts';
import { jsonResponse } from '../services/http.ts';
import type { RequestContext } from './api.ts';
import type { Cluster } from './cluster.ts';
import type { ManagedEngine } from './engine.ts';
import { lineStream } from './line-stream.ts';
import { filtersOf, isTrue, type Query } from './query.ts';
import { parseImage, pullOn } from './pulling.ts';

/**
 * Handles GET /images/json. Swarm 1.2 lists each image once, newest first. rc1 lists it once per engine, and ignores
 * name and label filters.
 */
export function listImages(cluster: Cluster, query: Query): ImageSummary[] {
	const filters = filtersOf(query);
	const nodes = filters['node'];
	const engines = cluster.members().filter(({ name, id }) => !nodes || nodes.includes(name) || nodes.includes(id));
	const all = engines.flatMap(({ images }) => images);
	if (cluster.context.dialect === 'rc1') return all;
	const merged = new Map<string, ImageSummary>();
	for (const image of all.filter((one) => matchesFilters(one, query, filters['label'] ?? []))) {
		const known = merged.get(image.Id);
		if (!known) merged.set(image.Id, image);
		else {
			const both = (key: 'RepoTags' | 'RepoDigests'): string[] => [
				...new Set([...(known[key] ?? []), ...(image[key] ?? [])])
			];
			merged.set(image.Id, { ...known, RepoTags: both('RepoTags'), RepoDigests: both('RepoDigests') });
		}
	}
	return [...merged.values()].sort((a, b) => b.Created - a.Created);
}

/** Source: Images.Filter in cluster/image.go (1.2.5). */
function matchesFilters(
	{ RepoTags, RepoDigests, Labels }: ImageSummary,
	query: Query,
	labels: readonly string[]
): boolean {
	const name = query.get('filter') ?? '';
	const isNamed =
		(RepoTags?.length && RepoTags[0] !== '<none>:<none>') ||
		(RepoDigests?.length && RepoDigests[0] !== '<none>@<none>');
	if (!isTrue(query.get('all')) && !isNamed) return false;
	if (name !== '' && !RepoTags?.some((tag) => tag === name || parseImage(tag)[0] === name)) return false;
	return labels.every((label) => {
		const [key = '', value] = label.split(/=(.*)/s);
		const held = Labels?.[key];
		return held !== undefined && (value === undefined || held === value);
	});
}

/** Returns the image count for `docker info`. An image is counted once per engine that has it. */
export function imageCount(cluster: Cluster): number {
	const none: Query = new Map();
	return cluster.members().flatMap(({ images }) => images.filter((image) => matchesFilters(image, none, []))).length;
}

/** Pulls an image on every engine, and reports progress by engine name. Source: postImagesCreate (1.2.5). */
export function pullEverywhere({ cluster, query, request }: RequestContext): ApiResponse {
	const from = query.get('fromImage') ?? '';
	const tag = query.get('tag') ?? '';
	const image = tag === '' ? from : `${from}${tag.includes(':') ? '@' : ':'}${tag}`;
	const stream = lineStream();
	const engines = cluster.members();
	let left = engines.length;
	let failure: string | undefined;
	const report = (engine: ManagedEngine, how: string): void =>
		stream.push({ id: engine.name, status: `Pulling ${image}...${how}`, progressDetail: {} });
	const finish = (): void => {
		if (failure !== undefined) stream.push({ error: failure, errorDetail: { code: 1, message: failure } });
		stream.end();
	};
	const pull = function* (engine: ManagedEngine): Process {
		report(engine, '');
		const error = yield* pullOn(engine, image, headerOf(request.headers ?? {}, 'x-registry-auth'));
		failure = error ?? failure;
		report(engine, error === undefined ? ' : downloaded' : ` : ${error}`);
		if (--left === 0) finish();
		return 0;
	};
	for (const engine of engines) cluster.context.scope.spawn(pull(engine), { name: `pull on ${engine.name}` });
	if (left === 0) finish();
	return { status: 200, headers: { 'Content-Type': 'application/json' }, stream };
}

/** Removes an image from every engine that has it. Source: RemoveImages (1.2.5). */
export function* removeEverywhere({ cluster, params, query }: RequestContext): Process<ApiResponse> {
	const name = params[0]!;
	const items: ImageDeleteItem[] = [];
	const force = isTrue(query.get('force')) ? '?force=1' : '';
	yield* forEachEngine(cluster.enginesWithImage(name), function* (engine) {
		const { body } = yield* engine.requestOrThrow({ method: 'DELETE', path: `/images/${name}${force}` });
		items.push(...(body as ImageDeleteItem[]));
		yield* engine.refreshImages();
	});
	if (items.length === 0) throw new SwarmError(`No such image ${name}`, 404);
	return jsonResponse(200, items);
}

/** Tags an image on every engine that has it. Source: TagImage (1.2.5). */
export function* tagEverywhere({ cluster, params, query }: RequestContext): Process<ApiResponse> {
	const name = params[0]!;
	const engines = cluster.enginesWithImage(name);
	if (engines.length === 0) throw new SwarmError(`No such image: ${name}`, 404);
	const target = `repo=${encodeURIComponent(query.get('repo') ?? '')}&tag=${encodeURIComponent(query.get('tag') ?? '')}`;
	yield* forEachEngine(engines, function* (engine) {
		yield* engine.requestOrThrow({ method: 'POST', path: `/images/${name}/tag?${target}` });
		yield* engine.refreshImages();
	});
	return { status: 201, headers: {} };
}

/**
 * Runs `work` on each engine in turn, continuing after errors.
 * @throws SwarmError listing all errors, each prefixed with its engine's name
 */
export function* forEachEngine(
	engines: readonly ManagedEngine[],
	work: (engine: ManagedEngine) => Process<void>
): Process<void> {
	const errors: string[] = [];
	for (const engine of engines) {
		try {
			yield* work(engine);
		} catch (error) {
			if (!(error instanceof SwarmError)) throw error;
			errors.push(`${engine.name}: ${error.message}`);
		}
	}
	if (errors.length > 0) throw new SwarmError(errors.join('\n'));
}
