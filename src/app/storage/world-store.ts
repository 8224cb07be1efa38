import type { Recording } from '../../core/world/recording.ts';
import { parseStored, type PageStorage } from './storage.ts';
import { packRecording } from '../../classroom/progress/pack.ts';

/** The metadata of a saved simulation. Its recording is stored separately, under the same ID. */
export interface SavedWorld {
	id: string;
	/** ID of the lesson; '' for a sandbox. */
	lesson: string;
	/** The name given by the learner, or ''. */
	name: string;
	/** The time of last use in ms since 1970, or 0 if unknown. */
	at: number;
	machines: number;
	/** The recording's length in virtual ms. */
	end: number;
	/** The random ID of the page load that last saved this simulation. */
	by: string;
	/** True if the simulation was opened from someone else's link. */
	isShared?: boolean;
	/** True if the simulation contains the learner's work on a project. */
	isProject?: boolean;
	/** If the simulation demonstrates an error, the ID of that error's entry. */
	errorEntry?: string | undefined;
	/** A checksum of the learner's actions, for detecting conflicts between tabs. Missing in data from older versions. */
	work?: string;
	/** The value of `work` when the saving tab opened the simulation. */
	from?: string;
	/** The IDs of the simulations of the same lesson or sandbox that other tabs had open at the same time, or that the learner left for Watch. */
	twins?: string[];
	/** Set if the simulation no longer fits its lesson. It stays on offer until the learner opens or dismisses it. */
	outdated?: 'offered' | 'answered';
}

export const MAX_SANDBOXES = 10;
/**
 * The maximum number of saved simulations per lesson. There can be several, because a link to another step starts a new
 * one.
 */
const MAX_PER_LESSON = 3;
/** A separate per-lesson limit for simulations that were open in several tabs at once. */
const MAX_CONCURRENT = 10;

/**
 * The simulations that are saved in this browser. Each has its own storage keys, so that tabs don't overwrite each
 * other.
 */
export class WorldStore {
	constructor(private readonly storage: PageStorage) {}

	/** Returns a lesson's saved simulations, most recently used first. Pass '' for sandboxes. */
	of(lesson: string): SavedWorld[] {
		return this.all().filter((world) => world.lesson === lesson);
	}

	get(id: string): SavedWorld | undefined {
		return parseStored(this.storage.read(`world.${id}`), isWorld);
	}

	/** Returns a simulation's recording in its packed form (see unpack.ts). */
	recording(id: string): string | undefined {
		return this.storage.read(`recording.${id}`);
	}

	/** Returns a simulation's saved UI state, as JSON. */
	uiState(id: string): string | undefined {
		return this.storage.read(`desk.${id}`);
	}

	/** Returns the simulations that other tabs had open at the same time as `id`, most recently used first. */
	concurrentWith(id: string): SavedWorld[] {
		const world = this.get(id);
		return world ? this.of(world.lesson).filter((other) => wereConcurrent(world, other)) : [];
	}

	/**
	 * Returns the number of inputs that a simulation had reached if the page died while it was busy, otherwise undefined.
	 */
	risk(id: string): number | undefined {
		return parseStored(this.storage.read(`risk.${id}`), (value): value is number => Number.isInteger(value));
	}

	saveRisk(id: string, reached: number | undefined): void {
		if (reached === undefined) this.storage.remove(`risk.${id}`);
		else this.write(this.get(id)?.lesson, `risk.${id}`, String(reached));
	}

	/** Saves a simulation, and evicts the oldest ones that exceed the limits. */
	save(
		{
			id,
			by,
			at,
			isShared = false,
			isProject,
			errorEntry,
			work,
			from,
			twins = []
		}: Omit<SavedWorld, 'lesson' | 'name' | 'machines' | 'end' | 'outdated'>,
		recording: Recording,
		desk: string
	): void {
		const { lesson, cluster, end } = recording;
		const world: SavedWorld = {
			id,
			lesson,
			name: this.get(id)?.name ?? '',
			at,
			machines: cluster.machines.length,
			end,
			by,
			...(isShared && { isShared }),
			...(isProject && !isShared && { isProject }),
			errorEntry,
			...(work && { work }),
			...(from && { from }),
			...(twins.length > 0 && { twins })
		};
		this.write(lesson, `recording.${id}`, packRecording(recording));
		this.write(lesson, `desk.${id}`, desk);
		this.write(lesson, `world.${id}`, JSON.stringify(world));
		// The limits apply separately to the learner's own sessions, shared sessions and error examples.
		const alike = this.of(lesson).filter(
			(one) => (one.isShared ?? false) === isShared && !one.errorEntry === !errorEntry && one.outdated !== 'offered'
		);
		const paired = lesson === '' ? [] : alike.filter((one) => alike.some((other) => wereConcurrent(one, other)));
		const single = alike.filter((one) => !paired.includes(one));
		const limit = lesson === '' ? MAX_SANDBOXES : MAX_PER_LESSON;
		for (const old of [...single.slice(limit), ...paired.slice(MAX_CONCURRENT)]) this.remove(old.id);
	}

	/** Returns a lesson's assignment attempts as JSON (see attempts.ts). Attempts are never evicted. */
	attempts(lesson: string, seed: number): string | undefined {
		return this.storage.read(`attempts.${lesson}.${seed}`);
	}

	saveAttempts(lesson: string, seed: number, text: string): void {
		this.write(lesson, `attempts.${lesson}.${seed}`, text);
	}

	rename(id: string, name: string): void {
		const world = this.get(id);
		if (world) this.storage.write(`world.${id}`, JSON.stringify({ ...world, name }));
	}

	markOutdated(id: string, outdated: NonNullable<SavedWorld['outdated']>): void {
		const world = this.get(id);
		if (world) this.storage.write(`world.${id}`, JSON.stringify({ ...world, outdated }));
	}

	remove(id: string): void {
		for (const kind of ['world', 'recording', 'desk', 'risk']) this.storage.remove(`${kind}.${id}`);
	}

	/**
	 * Writes a value, evicting the oldest lesson simulations while storage is full.
	 * @param lesson the lesson that the value belongs to. Its simulations stay, because a notice may be offering one.
	 */
	private write(lesson: string | undefined, key: string, text: string): void {
		while (!this.storage.write(key, text) && this.storage.refusal === 'full') {
			const everybody = this.storage.learners().map((learner) => new WorldStore(this.storage.of(learner)));
			const [oldest] = everybody
				.flatMap((worlds) => worlds.evictable().map((world) => ({ worlds, world })))
				.filter(({ worlds, world }) => world.lesson !== lesson || worlds.storage.learner !== this.storage.learner)
				.sort((a, b) => a.world.at - b.world.at);
			if (!oldest) return;
			oldest.worlds.remove(oldest.world.id);
		}
	}

	/**
	 * Returns the simulations that may make room. Autoplay can't recreate sandboxes and projects, and the page has promised
	 * to keep concurrent and outdated ones. Those that are only in memory would free nothing.
	 */
	private evictable(): SavedWorld[] {
		const [all, unsaved] = [this.all(), this.storage.unsavedKeys()];
		const isPromised = (world: SavedWorld): boolean =>
			world.outdated === 'offered' || all.some((other) => wereConcurrent(world, other));
		return all.filter(
			(world) =>
				world.lesson !== '' && !world.isProject && !isPromised(world) && !unsaved.includes(`recording.${world.id}`)
		);
	}

	/** Returns all saved simulations, most recently used first. */
	all(): SavedWorld[] {
		// List by recording key, because a simulation whose recording didn't fit into storage can't be resumed.
		return this.storage
			.keys('recording.')
			.flatMap((key) => this.get(key.slice('recording.'.length)) ?? [])
			.sort((a, b) => b.at - a.at);
	}
}

const wereConcurrent = (one: SavedWorld, other: SavedWorld): boolean =>
	[one.twins?.includes(other.id), other.twins?.includes(one.id)].includes(true);

function isWorld(value: unknown): value is SavedWorld {
	if (typeof value !== 'object' || value === null) return false;
	const world = value as Partial<Record<keyof SavedWorld, unknown>>;
	return (
		[world.id, world.lesson, world.name, world.by].every((text) => typeof text === 'string') &&
		[world.at, world.machines, world.end].every((number) => typeof number === 'number') &&
		Array.isArray(world.twins ?? [])
	);
}
