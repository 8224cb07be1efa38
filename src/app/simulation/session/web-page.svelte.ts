import type { PageRequest, PageResult } from '../../../core/world/world.ts';

/** What stands in the address bar. */
export interface Address {
	/** Name of a machine. */
	machine: string;
	/** A name such as blog.test, which is used instead of the machine. */
	host?: string;
	isSecure?: boolean;
	port: number;
	/** Path and query, with its slash. */
	path: string;
}

export type KeptPage = Partial<Pick<WebPage, 'address' | 'chosen' | 'result'>>;

/** A larger page is loaded again by the learner. */
const MOST_PAGE = 100_000;

/** The learner's web browser: what was asked for, and the page that came. */
export class WebPage {
	address = $state.raw<Address>({ machine: '', port: 80, path: '/' });
	/** What has been typed into the bar and not opened yet. */
	draft = $state<string | undefined>();
	/** A link in the lesson has led here, and the bar hasn't taken the focus yet. */
	wantsFocus = $state(false);
	loading = $state(false);
	result = $state.raw<PageResult | undefined>();
	/** Whether the learner has opened an address. Until then, the bar has the first suggestion. */
	chosen = $state(false);
	private asked = 0;

	constructor(private readonly browse: (request: PageRequest) => Promise<PageResult>) {}

	/** @param host a host name or the address of the machine: what a browser on the same network is told */
	async open(host: string, method: PageRequest['method'] = 'GET', body = ''): Promise<void> {
		const { port, path, isSecure } = this.address;
		const origin = `http${isSecure ? 's' : ''}://${host}${port === (isSecure ? 443 : 80) ? '' : `:${port}`}`;
		await this.load({ url: origin + path, method, body });
	}

	/** A link or a form on the page. */
	async load(request: PageRequest): Promise<void> {
		const n = ++this.asked;
		this.loading = true;
		let result: PageResult;
		try {
			result = await this.browse(request);
		} catch {
			// The simulation has stopped, and the page says so.
			if (n === this.asked) this.loading = false;
			return;
		}
		// Whoever asks again does not want the first answer any more.
		if (n !== this.asked) return;
		this.loading = false;
		this.result = result;
	}

	kept(): KeptPage {
		const { address, chosen, result } = this;
		return { address, chosen, ...(result && result.body.length <= MOST_PAGE && { result }) };
	}

	takeUp({ address = this.address, chosen = false, result }: KeptPage): void {
		this.address = address;
		this.chosen = chosen;
		this.result = result;
	}

	forget(): void {
		this.asked++;
		this.loading = false;
		this.result = this.draft = undefined;
		this.chosen = false;
		this.address = { machine: '', port: 80, path: '/' };
	}
}
