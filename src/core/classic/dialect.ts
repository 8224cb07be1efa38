/**
 * The two simulated versions of standalone Swarm. Their differences are in the table below, or in rows with a
 * `dialects` field. Source for this folder: docker-archive/classicswarm, v0.1.0-rc1 and v1.2.5.
 */
export type Dialect = 'rc1' | '1.2.5';

interface DialectInfo {
	/** The version printed by `swarm -v`. */
	version: string;
	/** The version reported by GET /version. */
	serverVersion: string;
	apiVersion: string;
	gitCommit: string;
	goVersion: string;
	hub: string;
	defaultStrategy: string;
	strategies: readonly string[];
	/** Default scheduler filters, in the order they are applied. */
	filters: readonly string[];
	heartbeatMs: number;
}

export const DIALECTS: Readonly<Record<Dialect, DialectInfo>> = {
	rc1: {
		version: '0.0.1',
		serverVersion: 'swarm/0.0.1',
		apiVersion: '1.16',
		gitCommit: 'n/a',
		goVersion: 'go1.3.3',
		hub: 'https://discovery-stage.hub.docker.com/v1',
		defaultStrategy: 'binpacking',
		strategies: ['binpacking', 'random'],
		filters: ['constraint', 'affinity', 'health', 'port'],
		heartbeatMs: 25_000
	},
	'1.2.5': {
		version: '1.2.5 (HEAD)',
		serverVersion: 'swarm/1.2.5',
		apiVersion: '1.22',
		gitCommit: 'HEAD',
		goVersion: 'go1.5.4',
		hub: 'https://discovery.hub.docker.com/v1',
		defaultStrategy: 'spread',
		strategies: ['spread', 'binpack', 'binpacking', 'random'],
		filters: ['health', 'port', 'containerslots', 'dependency', 'affinity', 'constraint'],
		heartbeatMs: 60_000
	}
};
