/** Size limits for an embedded sandbox, which shares memory with the host page. */
const MAX_NODES = { managers: 7, workers: 25 };

/** Parses the `cluster` option: '3m2w' means three managers and two workers. The default is '1m2w'. */
export function readCluster(text: string): { managers: number; workers: number } {
	const [, managers = 1, workers = 0] = /^(\d+)m(?:(\d+)w)?$/i.exec(text.trim() || '1m2w') ?? [];
	return {
		managers: Math.min(MAX_NODES.managers, Math.max(1, Number(managers))),
		workers: Math.min(MAX_NODES.workers, Number(workers))
	};
}
