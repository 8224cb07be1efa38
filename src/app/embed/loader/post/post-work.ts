import type { PostCluster } from '../../../../post/post-types.ts';
import { grownCluster, isSameName, otherParameters } from '../../../../post/series.ts';
import type { FoundPost } from './find-post.ts';
import { isSamePost, type PostIdentity } from './post-identity.ts';
import { PostStore } from './post-store.ts';
import type { Run } from './progress.ts';

type Post = Pick<FoundPost, 'name' | 'identity' | 'series' | 'isFirstPage' | 'plan'>;

/** What a reader has done on one page. */
interface PageWork {
	identity?: PostIdentity;
	/** How many machines earlier pages had made. With it, the page gets the same plan when the reader comes back. */
	inherited: number;
	/** The finished runs, by their blocks' keys. */
	runs: Record<string, Run>;
	/** The keys of the hidden set-up that has run. */
	setUp: string[];
}

interface SavedWork {
	/** Tells apart the series whose first pages have the same name. */
	query?: string;
	cluster: PostCluster;
	/** The pages by name, in the order in which the reader ran them. */
	pages: Record<string, PageWork>;
	/** The panel's state (see post/saved-lab.ts). */
	lab: unknown;
}

const newPage = (inherited: number): PageWork => ({ inherited, runs: {}, setUp: [] });

/** A reader's work on a post, or on the series that it belongs to. */
export class PostWork {
	page!: PageWork;
	/** True if the last save failed. */
	isUnsaved = false;
	/** True if the author has changed the page's machines since the reader ran it, and the reader hasn't been told. */
	isOutdated = false;
	#saved: SavedWork | undefined;
	#store!: PostStore<SavedWork>;
	/** The page's key in `pages`. */
	#name!: string;
	#post: Post;

	constructor(post: Post) {
		this.#post = post;
		this.#load();
	}

	/** Returns true if the work also belongs to a post that was found later. */
	belongsTo({ name, series, identity }: Post): boolean {
		const own = this.#post;
		return name === own.name && series?.name === own.series?.name && isSamePost(identity, own.identity);
	}

	/** Follows a re-rendered post. A router changes the address before the content, so a new address is never adopted. */
	follow(post: Post): void {
		if (post.identity.address === this.#post.identity.address) this.#post = post;
	}

	get hasCluster(): boolean {
		return !!this.#saved;
	}

	/** The panel's last state as JSON. */
	get lab(): string | undefined {
		return this.#saved && JSON.stringify(this.#saved.lab);
	}

	/** True if the series may have earlier pages, and this page's cluster doesn't come from them. */
	get lacksEarlierPages(): boolean {
		return !!this.#post.series && !this.#post.isFirstPage && this.page.inherited === 0 && !this.#store.isBlocked;
	}

	/** True on a series' first page, if the reader has only run later pages. */
	get hasLaterCluster(): boolean {
		return this.#post.isFirstPage && !!this.#saved && !this.#saved.pages[this.#name];
	}

	/** True if the reader needs to know that saving has failed. A single post without any storage just runs. */
	get warnsOfLoss(): boolean {
		return this.isUnsaved && (!!this.#post.series || !this.#store.isBlocked);
	}

	/** Plans the page for the reader's cluster. The result has all of the series' machines. */
	plan<Plan extends { cluster: PostCluster }>(planAfter: (earlier?: PostCluster) => Plan): Plan {
		if (!this.#saved) return planAfter();
		const { cluster } = this.#saved;
		const { inherited } = this.page;
		const count = cluster.machines.length;
		let plan = planAfter(inherited > 0 ? { ...cluster, machines: cluster.machines.slice(0, inherited) } : undefined);
		// If the author has changed the page's machines since, it continues the reader's cluster as a new page would.
		const isEdited =
			grownCluster(cluster, plan.cluster).machines.length > count ||
			(inherited === 0 && plan.cluster.isFormed !== cluster.isFormed);
		if (isEdited && inherited < count) {
			this.isOutdated = true;
			this.page.inherited = count;
			plan = planAfter(cluster);
		}
		return { ...plan, cluster: grownCluster(cluster, plan.cluster) };
	}

	/** Begins the series with its first page's machines, and returns the record of that page's runs. */
	beginFirstPage(cluster: PostCluster): PageWork {
		const first = newPage(0);
		this.#adopt({ cluster, pages: { [this.#post.series!.name]: first }, lab: undefined });
		return first;
	}

	/** @param json the panel's state, if it has changed */
	save(cluster: PostCluster, json?: string): void {
		const lab: unknown = json ? JSON.parse(json) : this.#saved?.lab;
		if (!lab) return;
		this.page.identity = this.#post.identity;
		const query = otherParameters(this.#post.series).join('&');
		this.#saved = { query, cluster, pages: { ...this.#saved?.pages, [this.#name]: this.page }, lab };
		this.isUnsaved = !this.#store.write(this.#saved);
	}

	/**
	 * Takes over what another tab has saved, unless that would lose work that only this tab has.
	 * @param isRunning true if this tab is running the cluster
	 */
	maybeReload(isRunning: boolean): boolean {
		const { change } = this.#store;
		if (!change || (isRunning && (this.isUnsaved || change === 'removed'))) return false;
		this.#load();
		return true;
	}

	forget(): void {
		this.#store.remove();
		this.#adopt(undefined);
	}

	/** Reads the entry with the post's or series' plain name, or one with a longer name if another has taken that. */
	#load(): void {
		const { name, series, identity } = this.#post;
		const longName = `${name} ${identity.content}`;
		const query = otherParameters(series).join('&');
		const [plain, own] = (series ? [`series ${series.name}`, `series ${series.name} ${query}`] : [name, longName]).map(
			(key) => new PostStore<SavedWork>(key)
		) as [PostStore<SavedWork>, PostStore<SavedWork>];
		const first = plain.read();
		const isTaken = series ? (first?.query ?? query) !== query : this.#isAnothers(first?.pages[name]);
		this.#store = own.read() || isTaken ? own : plain;
		const saved = this.#store.read();
		const pages = saved?.pages ?? {};
		const known = Object.keys(pages).find((key) => isSameName(key, name)) ?? name;
		this.#name = pages[longName] || this.#isAnothers(pages[known]) ? longName : known;
		this.#adopt(saved);
	}

	#isAnothers(page: PageWork | undefined): boolean {
		const { identity, plan } = this.#post;
		if (!page) return false;
		if (page.identity) return !isSamePost(page.identity, identity);
		// Version 1 has no identities, but another post's runs give it away.
		return (
			identity.address !== '' && Object.keys(page.runs).some((run) => plan().blocks.every(({ key }) => key !== run))
		);
	}

	#adopt(saved: SavedWork | undefined): void {
		const inherited = saved?.cluster.machines.length ?? 0;
		this.#saved = saved;
		this.page = saved?.pages[this.#name] ?? newPage(inherited);
		this.isUnsaved = this.isOutdated = false;
	}
}
